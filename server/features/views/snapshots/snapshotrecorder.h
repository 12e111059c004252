#pragma once

#include "features/views/panels/viewoutline.h"
#include "features/views/panels/viewsubject.h"

namespace mdash {

/// Builds a snapshot's JSON from one view. Each panel is recorded as displayed, with variables interpolated and its visible data in place
/// of its queries and transformations.
class SnapshotRecorder
{
public:
    /// @p isOfPanels means that the view requests only some panels. The snapshot then has only those, stacked vertically.
    SnapshotRecorder(DashboardModelPtr model, bool isOfPanels) : m_model(std::move(model)), m_isOfPanels(isOfPanels) {}

    /// For ViewTerms::onAnswers. Consumes the results. Thread-safe.
    void record(const PanelInstance &instance, const Scope &scope, PanelPlan &plan, QueryResults &results);
    /// Fails with TooLarge.
    [[nodiscard]] Result<std::string> dashboard(const ViewOutline &outline) const;
    /// Whether the data of any panel had more than the panel shows.
    [[nodiscard]] bool hasWithheld() const { return m_hasWithheld; }

private:
    void writePanels(JsonWriter &json, const std::vector<JsonValue> &layout) const;
    /// Preserves the rows and tabs of schema v2. @p section is the new id of the row or tab that contains @p place, or 0.
    void writePlacement(JsonWriter &json, const JsonValue &place, qint64 section) const;

    DashboardModelPtr m_model;
    bool m_isOfPanels;
    std::map<std::pair<qint64, qint64>, std::string> m_members; // JSON fields of each panel, by id and repeat index
    std::mutex m_mutex; // guards m_members while panels are recorded
    std::atomic<std::size_t> m_bytes = 0;
    std::atomic<bool> m_hasWithheld = false;
};

} // namespace mdash
