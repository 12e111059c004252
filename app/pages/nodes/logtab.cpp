#include "pages/nodes/logtab.h"

#include "models/texts.h"
#include "widgets/filterbar.h"
#include "widgets/rowsview.h"
#include "widgets/tailview.h"

#include <QComboBox>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

Cell logLevelCell(const QString &level)
{
    if (level == "error"_L1)
        return {LogTab::tr("Error"), 3, State::Down};
    if (level == "warn"_L1)
        return {LogTab::tr("Warning"), 2, State::Warning};
    return level == "info"_L1 ? Cell{LogTab::tr("Information"), 1} : Cell{LogTab::tr("Debug"), 0};
}

} // namespace

LogTab::LogTab(ClusterClient &client, QWidget *parent)
    : NodeTab(parent), m_client(client), m_level(new QComboBox(this)),
      m_tail(new TailView({{u"time"_s, tr("Time")}, {u"level"_s, tr("Level")}, {u"part"_s, tr("Component")}, {u"message"_s, tr("Message")}},
                          tr("Filter the lines"), this))
{
    m_level->setAccessibleName(tr("Minimum level"));
    m_level->addItem(tr("All levels"), u"debug"_s);
    m_level->addItem(tr("Information and above"), u"info"_s);
    m_level->addItem(tr("Warnings and errors"), u"warn"_s);
    m_level->addItem(tr("Errors"), u"error"_s);
    m_tail->bar().layout()->addWidget(m_level);
    m_tail->view().setAccessibleName(tr("Log"));
    m_tail->view().setEmptyText(tr("The node's log appears here."));
    body().addWidget(m_tail, 1);
    connect(m_level, &QComboBox::currentIndexChanged, this, [this] {
        restart();
        fetch();
    });
}

void LogTab::refresh(const ClusterReport &, const MemberReport &selected)
{
    if (std::exchange(m_nodeId, selected.id) != selected.id)
        restart();
    if (selected.state == "gone"_L1)
        showProblem({ErrorCode::Unavailable, tr("%1 is down. The rest of its log is on its machine.").arg(selected.name), {}, {}});
    else
        fetch();
}

void LogTab::restart()
{
    ++m_tailNumber;
    m_isFetching = false;
    m_newest = 0;
    m_tail->clear();
    clearProblem();
}

void LogTab::fetch()
{
    if (m_nodeId.isEmpty() || std::exchange(m_isFetching, true))
        return;
    const QString path =
        u"/api/cluster/nodes/%1/log?limit=2000&level=%2&after=%3"_s.arg(m_nodeId, m_level->currentData().toString()).arg(m_newest);
    m_client.fetch<NodeLogReport>({.path = path}, this, [this, number = m_tailNumber](const Result<NodeLogReport> &log) {
        if (number != m_tailNumber)
            return;
        m_isFetching = false;
        if (!log)
            return showProblem(log.error());
        clearProblem();
        append(*log);
    });
}

void LogTab::append(const NodeLogReport &log)
{
    for (const NodeLogLine &line : log.lines) {
        m_tail->append({{timeText(line.time), {}},
                        logLevelCell(line.level),
                        {line.logger, {}},
                        {line.message.simplified(), {}, State::None, line.message}});
        m_newest = line.number;
    }
}

} // namespace mdash::console

#include "moc_logtab.cpp"
