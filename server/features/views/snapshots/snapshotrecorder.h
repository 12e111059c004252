#pragma once

#include "features/panels/viewoutline.h"
#include "features/panels/viewsubject.h"

namespace mdash {

/// Makes a snapshot's JSON of one view: each panel as it stands, with variables replaced and its data in place of its queries.
class SnapshotRecorder
{
public:
    /// @p isOfPanels: the view asks for some panels, which then stand alone, one below the other.
    SnapshotRecorder(DashboardModelPtr model, bool isOfPanels) : m_model(std::move(model)), m_isOfPanels(isOfPanels) {}

    /// For ViewTerms::onAnswers; takes the answers.
    void record(const PanelInstance &instance, const Scope &scope, PanelPlan &plan, QueryResults &answers);
    /// Fails with TooLarge.
    [[nodiscard]] Result<std::string> dashboard(const ViewOutline &outline) const;

private:
    void writePanels(JsonWriter &json, const std::vector<JsonValue> &layout) const;
    /// Keeps the rows and tabs of schema v2. @p section: the new id of the one that @p place stands in, or 0.
    void writePlacement(JsonWriter &json, const JsonValue &place, qint64 section) const;

    DashboardModelPtr m_model;
    bool m_isOfPanels;
    std::map<std::pair<qint64, qint64>, std::string> m_members; // of each panel's object, by id and repeat index
    std::size_t m_bytes = 0;
};

} // namespace mdash
