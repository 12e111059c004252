#include "pages/dashboards/problemspane.h"

#include "base/utf8.h"
#include "languages/servertexts.h"
#include "models/texts.h"
#include "pages/dashboards/dashboardpreview.h"
#include "widgets/freshness.h"
#include "widgets/rowsview.h"

#include <QDateTime>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

/// The value of a panel's row is a QVariantList of the panel's id and title.
struct ProblemRows
{
    void add(bool isError, const QString &part, const QString &message, const QVariant &panel = {})
    {
        const Cell weight =
            isError ? Cell{ProblemsPane::tr("Error"), 0, State::Down} : Cell{ProblemsPane::tr("Warning"), 1, State::Warning};
        all.push_back({QString::number(all.size()), {weight, {part.left(80), {}}, {message, {}, State::None, message}}, {}, panel});
    }
    void addNotices(const std::vector<Notice> &notices, const QString &part, const QVariant &panel = {})
    {
        for (const Notice &notice : notices) {
            if (notice.severity != "info")
                add(notice.severity == "error", part, serverText(notice.text), panel);
        }
    }

    std::vector<Row> all;
};

std::vector<Row> problemRowsOf(const DashboardContent &content)
{
    ProblemRows rows;
    const QString whole = ProblemsPane::tr("Dashboard");
    if (!content.problem.isEmpty())
        rows.add(true, whole, content.problem);
    rows.addNotices(content.dashboard.notices, whole);
    for (const MissingSource &source : content.dashboard.missingSources) {
        if (!source.isChosen)
            rows.add(source.uid.empty(), ProblemsPane::tr("Data source %1").arg(fromUtf8(source.name.empty() ? source.type : source.name)),
                     source.uid.empty() ? ProblemsPane::tr("It does not exist.")
                                        : ProblemsPane::tr("It does not exist. Another one of the same type is used instead."));
    }
    for (const auto &[name, variable] : content.variables) {
        if (!variable.error.isEmpty())
            rows.add(true, ProblemsPane::tr("Variable %1").arg(fromUtf8(name)), serverText(variable.error));
    }
    for (const auto &[key, view] : content.views) {
        const QString title = fromUtf8(view.title),
                      part = ProblemsPane::tr("Panel %1").arg(title.isEmpty() ? QString::number(key.first) : title);
        const QVariantList panel{qint64(key.first), title};
        if (view.error)
            rows.add(view.state == view::PanelState::Error, part, serverText(view.error->message), panel);
        rows.addNotices(view.notices, part, panel);
    }
    return rows.all;
}

} // namespace

ProblemsPane::ProblemsPane(ClusterClient &client, QWidget *parent)
    : QWidget(parent), m_client(client), m_problems({{u"state"_s, tr("State")}, {u"part"_s, tr("Part")}, {u"message"_s, tr("Message")}}),
      m_view(new RowsView(m_problems, this)), m_status(new QLabel(this))
{
    m_view->setAccessibleName(tr("Problems"));
    m_view->setWideColumn(2);
    m_view->setEmptyText(tr("No problems were found."), u"circle-check"_s);
    m_status->setTextFormat(Qt::PlainText);
    m_status->setWordWrap(true);
    auto *again = new QPushButton(tr("Check again"), this);
    auto *row = new QHBoxLayout;
    row->addWidget(m_status, 1);
    row->addWidget(again);
    auto *layout = new QVBoxLayout(this);
    layout->addWidget(m_view, 1);
    layout->addLayout(row);
    connect(again, &QPushButton::clicked, this, &ProblemsPane::check);
    connect(m_view, &RowsView::activated, this, [this](const QModelIndex &index) {
        if (const QVariantList panel = index.data(KeyedModel::ValueRole).toList(); !panel.isEmpty())
            Q_EMIT jsonRequested(panel.first().toLongLong(), panel.last().toString());
    });
}

void ProblemsPane::open(const QString &uid)
{
    m_requests.restart();
    m_uid = uid;
    m_version = 0;
    m_status->clear();
    setFreshness(*this, Freshness::Loading);
    list({});
}

void ProblemsPane::follow(int version)
{
    if (std::exchange(m_version, version) != version)
        check();
}

void ProblemsPane::inspect(const DashboardContent &content)
{
    if (content.dashboard.version != m_version)
        list(problemRowsOf(content));
}

void ProblemsPane::check()
{
    if (m_uid.isEmpty())
        return;
    m_status->setText(tr("Running all panels…"));
    run({.panels = std::vector<view::WantedPanel>()});
}

/// Requests only the layout until all collapsed rows are expanded, then runs the panels.
void ProblemsPane::run(const view::ViewRequest &request)
{
    fetchViews(m_client, m_requests.restart(), m_uid, request, [this, request](const Result<DashboardContent> &content) {
        if (!content) {
            showFailure(*this, content.error());
            return m_status->setText(content.error().detail);
        }
        if (request.panels) {
            view::ViewRequest next = request;
            for (const view::Placed &place : content->dashboard.layout) {
                if (place.collapsed.value_or(false))
                    next.rows[std::to_string(place.id)] = true;
            }
            if (next.rows == request.rows)
                next.panels.reset();
            return run(next);
        }
        m_status->setText(tr("All panels ran at %1. Double-click a problem to see the JSON of its panel.")
                              .arg(timeText(QDateTime::currentMSecsSinceEpoch())));
        setFreshness(*this, Freshness::Fresh);
        list(problemRowsOf(*content));
    });
}

void ProblemsPane::list(const std::vector<Row> &rows)
{
    m_problems.setRows(rows);
    Q_EMIT counted(static_cast<int>(rows.size()));
}

} // namespace mdash::console

#include "moc_problemspane.cpp"
