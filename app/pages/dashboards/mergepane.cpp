#include "pages/dashboards/mergepane.h"

#include "models/offthread.h"
#include "pages/dashboards/diffview.h"
#include "widgets/buttons.h"
#include "widgets/rowsview.h"

#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

MergePane::MergePane(QWidget *parent) : QWidget(parent), m_diff(new DiffView(this)), m_finish(new QPushButton(tr("Finish merge"), this))
{
    auto *about = new QLabel(
        tr("Both versions changed these parts. Choose one for each. Lines with − are theirs, and lines with + are yours. All other changes are kept."),
        this);
    about->setWordWrap(true);
    m_diff->parts().setAccessibleName(tr("Conflicts"));
    auto *mine = new QPushButton(tr("Keep mine"), this), *theirs = new QPushButton(tr("Keep theirs"), this);
    auto *cancel = new QPushButton(tr("Cancel"), this);
    auto *buttons = new QHBoxLayout;
    for (QPushButton *button : {mine, theirs, cancel, primary(m_finish)})
        buttons->addWidget(button);
    buttons->insertStretch(2);
    setTabOrder(theirs, cancel);
    setTabOrder(cancel, m_finish);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->addWidget(about);
    layout->addWidget(m_diff, 1);
    layout->addLayout(buttons);
    connect(mine, &QPushButton::clicked, this, [this] { choose(false); });
    connect(theirs, &QPushButton::clicked, this, [this] { choose(true); });
    connect(cancel, &QPushButton::clicked, this, &MergePane::end);
    connect(m_finish, &QPushButton::clicked, this, [this] { merge(true); });
}

void MergePane::begin(DashboardDraft &draft)
{
    end();
    m_draft = &draft;
    m_mine = draft.text();
    m_theirs = draft.newest();
    merge(false);
}

void MergePane::end()
{
    m_requests.restart();
    m_settled.clear();
    m_yielded.clear();
    m_diff->showMessage({});
    if (!std::exchange(m_conflicts, {}).empty())
        Q_EMIT conflictsChanged();
}

void MergePane::merge(bool isSettled)
{
    const DashboardDraft *draft = m_draft;
    if (!draft)
        return end();
    const auto take = [this, isSettled](const Result<MergedDashboard> &merged) {
        DashboardDraft *edited = m_draft;
        if (!edited)
            return;
        if (merged && !merged->conflicts.empty() && !isSettled) {
            m_conflicts = merged->conflicts;
            showConflicts();
            Q_EMIT conflictsChanged();
            return m_diff->parts().setFocus();
        }
        end();
        if (!merged)
            Q_EMIT failed(merged.error().detail);
        else if (edited->text() == m_mine)
            edited->takeMerged(m_theirs, merged->text);
        else
            begin(*edited);
    };
    offThread(
        m_requests.restart(),
        [base = draft->base().text, mine = m_mine, theirs = m_theirs.text, yielded = m_yielded] {
            return mergeDashboards(base, mine.toStdString(), theirs, yielded);
        },
        take);
}

void MergePane::choose(bool isTheirs)
{
    for (const QString &key : m_diff->parts().selectedKeys()) {
        m_settled.insert(key);
        m_yielded.remove(key);
        if (isTheirs)
            m_yielded.insert(key);
    }
    showConflicts();
    const auto open = std::ranges::find_if(m_conflicts, [this](const MergeConflict &each) { return !m_settled.contains(each.key); });
    if (open != m_conflicts.end())
        m_diff->parts().selectKey(open->key);
}

void MergePane::showConflicts()
{
    std::vector<Row> rows;
    for (const auto &[key, name, what, lines] : m_conflicts) {
        const Cell choice = !m_settled.contains(key) ? Cell{tr("Not chosen"), {}, State::Warning}
                                                     : Cell{m_yielded.contains(key) ? tr("Theirs") : tr("Mine"), {}, State::Ok};
        const QString members = what.isEmpty() ? tr("One version deleted it.") : what.join(u", "_s);
        rows.push_back({key, {{name, {}}, choice, {members, {}, State::None, members}}, {}, lines});
    }
    m_diff->list(rows);
    m_finish->setEnabled(m_settled.size() == std::ssize(m_conflicts));
}

} // namespace mdash::console

#include "moc_mergepane.cpp"
