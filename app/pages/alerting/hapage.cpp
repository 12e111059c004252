#include "pages/alerting/hapage.h"

#include "models/texts.h"
#include "widgets/banner.h"
#include "widgets/filterbar.h"
#include "widgets/rowsview.h"

#include <QLabel>
#include <QSplitter>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

QLabel *makeHeading(const QString &text, QWidget *parent)
{
    auto *heading = new QLabel(text, parent);
    QFont strong = heading->font();
    strong.setWeight(QFont::DemiBold);
    heading->setFont(strong);
    return heading;
}

} // namespace

HaPage::HaPage(ClusterClient &client, ClusterNews &news, QWidget *parent)
    : Page({u"alerting/ha"_s, tr("HA"), tr("Alerting"), u"network"_s}, parent), m_client(client), m_news(news), m_summary(new Banner(this)),
      m_nodes(evaluatorColumns()), m_holders(holderColumns()), m_messages(messageColumns()), m_attempts(attemptColumns()),
      m_messagesView(new RowsView(m_messages, this)), m_attemptsView(new RowsView(m_attempts, this)), m_explanation(makeExplanation())
{
    m_messagesView->setWideColumn(1);
    m_messagesView->setSelectionMode(QAbstractItemView::SingleSelection);
    m_messagesView->sortByColumn(0, Qt::DescendingOrder);
    m_messagesView->setAccessibleName(tr("Notifications"));
    m_messagesView->setEmptyText(tr("Nobody was told anything yet."));
    auto *bar = new FilterBar(*m_messagesView, tr("Filter notifications, such as receiver:ops result:sent cpu"), this);
    auto *splitter = new QSplitter(this);
    splitter->addWidget(m_messagesView);
    splitter->addWidget(m_explanation);
    splitter->setStretchFactor(0, 1);
    splitter->setSizes({640, 400});
    splitter->setChildrenCollapsible(false);
    body().addWidget(m_summary);
    body().addWidget(makeNodes());
    body().addWidget(makeHeading(tr("Notifications"), this));
    body().addWidget(bar);
    body().addWidget(splitter, 1);
    connect(&news, &ClusterNews::changed, this, &HaPage::showNodes);
    connect(m_messagesView, &RowsView::selectionMoved, this, [this] { explain(m_messagesView->selectedKeys().value(0)); });
}

QWidget *HaPage::makeNodes()
{
    auto *nodes = new RowsView(m_nodes, this);
    nodes->setWideColumn(1);
    nodes->setAccessibleName(tr("Nodes"));
    auto *holders = new RowsView(m_holders, this);
    holders->setWideColumn(0);
    holders->setAccessibleName(tr("Groups of rules"));
    holders->setEmptyText(tr("There are no alert rules yet."));
    auto *splitter = new QSplitter(this);
    splitter->addWidget(nodes);
    splitter->addWidget(holders);
    splitter->setSizes({580, 470});
    splitter->setChildrenCollapsible(false);
    splitter->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Maximum);
    return splitter;
}

QWidget *HaPage::makeExplanation()
{
    auto *frame = new QFrame(this);
    frame->setFrameShape(QFrame::StyledPanel);
    frame->setAutoFillBackground(true);
    frame->setBackgroundRole(QPalette::Base);
    m_title = makeHeading(tr("Why?"), frame);
    m_title->setWordWrap(true);
    m_title->setTextFormat(Qt::PlainText);
    m_sentences = new QLabel(tr("Choose a notification to see who sent it, and why the other nodes did not."), frame);
    m_sentences->setWordWrap(true);
    m_sentences->setTextFormat(Qt::PlainText);
    m_sentences->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_attemptsView->setWideColumn(3);
    m_attemptsView->setAccessibleName(tr("Tries"));
    m_attemptsView->setEmptyText(tr("Nobody has tried yet."));
    m_attemptsView->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Maximum);
    m_attemptsView->hide();
    auto *layout = new QVBoxLayout(frame);
    layout->addWidget(m_title);
    layout->addWidget(m_sentences);
    layout->addWidget(m_attemptsView);
    layout->addStretch();
    return frame;
}

void HaPage::refresh()
{
    m_news.refresh();
    m_client.ask<AlertShardsAnswer>({.path = u"/api/alerting/shards"_s}, this, [this](const Result<AlertShardsAnswer> &shards) {
        if (!shards)
            return; // the messages are worth showing without it
        m_shards = *shards;
        showNodes();
        showMessages(); // says how the nodes share the rules
    });
    m_client.ask<NotificationList>({.path = u"/api/alerting/notifications"_s}, this, [this](const Result<NotificationList> &list) {
        if (!list)
            return setFailed(list.error());
        m_entries = list->notifications;
        showMessages();
        if (m_entries.empty())
            return setReady();
        if (m_explained.isEmpty())
            m_messagesView->setCurrentIndex(m_messagesView->rows().index(0, 0)); // which explains it
        else
            explain(m_explained);
    });
}

void HaPage::showNodes()
{
    if (!m_news.cluster())
        return;
    const ClusterReport &cluster = *m_news.cluster();
    m_nodes.setRows(evaluatorRows(cluster, m_shards));
    m_holders.setRows(holderRows(m_shards, cluster.now));
}

void HaPage::showMessages()
{
    m_messages.setRows(messageRows(m_entries));
    const auto count = [this](QLatin1StringView state) {
        return std::count_if(m_entries.begin(), m_entries.end(), [state](const NotificationEntry &each) { return each.state == state; });
    };
    const auto waiting = count("queued"_L1), lost = count("unknown"_L1), dead = count("dead"_L1);
    const State state = dead > 0 ? State::Down : lost > 0 ? State::Warning : waiting > 0 ? State::Degraded : State::Ok;
    const QString mode = m_shards.mode == "all"_L1
                             ? tr("Every node evaluates every rule; one of them writes what it found, and one sends each message.")
                         : m_shards.mode == "shard"_L1 ? tr("Each node evaluates its share of the rules, and one sends each message.")
                                                       : tr("One node sends each message.");
    if (state == State::Ok)
        m_summary->say(state, tr("All told."), mode);
    else
        m_summary->say(state, tr("%1 waiting, %2 unknown, %3 dead.").arg(waiting).arg(lost).arg(dead), mode);
    Q_EMIT badgeChanged({dead + lost > 0 ? QString::number(dead + lost) : QString(), state == State::Ok ? State::None : state});
}

void HaPage::explain(const QString &nkey)
{
    m_explained = nkey;
    if (nkey.isEmpty())
        return;
    m_client.ask<NotificationDetails>({.path = u"/api/alerting/notifications/"_s + nkey}, this,
                                      [this, nkey](const Result<NotificationDetails> &details) {
                                          if (nkey != m_explained)
                                              return;
                                          if (details)
                                              showExplanation(*details);
                                          else
                                              m_sentences->setText(details.error().detail);
                                          setReady();
                                      });
}

void HaPage::showExplanation(const NotificationDetails &details)
{
    m_title->setText(details.notification.title);
    m_sentences->setText(details.explanation.join(u"\n\n"_s));
    m_attempts.setRows(attemptRows(details.attempts));
    m_attemptsView->setVisible(!details.attempts.empty());
}

} // namespace mdash::console

#include "moc_hapage.cpp"
