#pragma once

#include "api/alerting/alerthistory.h"
#include "models/keyedmodel.h"

#include <QSplitter>

class QComboBox;

namespace mdash::console {

class StateTimeline;

/// A rule's state changes as a timeline and a table. The selected change is marked in the timeline.
class AlertRuleHistory final : public QSplitter
{
    Q_OBJECT

public:
    static constexpr std::size_t maxChanges = 500;
    explicit AlertRuleHistory(QWidget *parent);

    void showChanges(const StateChangeList &changes);

private:
    void draw();

    std::vector<StateChange> m_changes;
    KeyedModel m_rows;
    QWidget *m_drawing;
    QComboBox *m_span;
    StateTimeline *m_timeline;
};

} // namespace mdash::console
