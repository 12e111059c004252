#include "shell/clusterbar.h"

#include "client/nodeaddress.h"
#include "models/clusterrows.h"
#include "models/profilerows.h"
#include "models/texts.h"
#include "widgets/colours.h"
#include "widgets/icons.h"
#include "widgets/statelabel.h"

#include <QMenu>
#include <QPainter>
#include <QToolButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

constexpr int stripeHeight = 4;

} // namespace

ClusterBar::ClusterBar(const Profile &profile, ClusterClient &client, ClusterStatusFeed &statusFeed, WriteGuard &guard, QWidget *parent)
    : QToolBar(tr("Cluster"), parent), m_client(client), m_statusFeed(statusFeed), m_guard(guard),
      m_colour(profile.colour.isEmpty() && profile.environment == Environment::Production ? u"red"_s : profile.colour),
      m_health(new StateLabel(this))
{
    setObjectName(u"cluster"_s);
    setMovable(false);
    setIconSize({18, 18});
    toggleViewAction()->setVisible(false);
    QToolButton *cluster = addButton(u"layers"_s, plainCaption(profile.name));
    QFont strong = font();
    strong.setWeight(QFont::DemiBold);
    cluster->setFont(strong);
    cluster->setToolTip(tr("All clusters"));
    connect(cluster, &QToolButton::clicked, this, &ClusterBar::clustersRequested);
    addEnvironment(profile.environment);
    m_node = addButton(u"server"_s, {});
    m_node->setPopupMode(QToolButton::InstantPopup);
    m_node->setMenu(new QMenu(m_node));
    m_node->setToolTip(tr("The node or load balancer that the console is connected to"));
    connect(m_node->menu(), &QMenu::aboutToShow, this, &ClusterBar::listNodes);
    m_health->setContentsMargins(10, 0, 10, 0);
    addWidget(m_health);
    auto *space = new QWidget(this);
    space->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Preferred);
    space->setMinimumHeight(cluster->sizeHint().height() + 2 * stripeHeight);
    addWidget(space);
    if (guard.policy() != WriteGuard::Policy::Unrestricted) {
        m_writing = addButton(guard.policy() == WriteGuard::Policy::Never ? u"eye"_s : u"pencil"_s, {});
        m_writing->setEnabled(guard.policy() == WriteGuard::Policy::RequiresReason);
        connect(m_writing, &QToolButton::clicked, this, [this] { m_guard.isOpen() ? m_guard.close() : m_guard.fetch(); });
    }
    connect(&client, &ClusterClient::stateChanged, this, &ClusterBar::follow);
    connect(&statusFeed, &ClusterStatusFeed::changed, this, &ClusterBar::follow);
    connect(&guard, &WriteGuard::changed, this, &ClusterBar::follow);
    follow();
}

void ClusterBar::addCommands(WindowMenus &menus, const Preferences &preferences)
{
    QToolButton *interval = addButton(u"refresh-cw"_s, {});
    interval->setPopupMode(QToolButton::InstantPopup);
    interval->setMenu(menus.choices(u"refresh"_s));
    interval->setToolTip(tr("Refresh interval"));
    QToolButton *pause = addButton(u"pause"_s, {}); // a button that QToolBar creates for an action cannot take focus
    pause->setDefaultAction(&menus.action(u"pause"_s));
    pause->setToolButtonStyle(Qt::ToolButtonIconOnly);
    QToolButton *search = addButton(u"search"_s, {});
    connect(search, &QToolButton::clicked, &menus.action(u"search"_s), &QAction::trigger);
    const auto name = [interval, search, &preferences] {
        interval->setText(tr("%1 s").arg(preferences.value(u"refresh"_s)));
        search->setText(tr("Search or run…   %1").arg(preferences.keys(u"search"_s).toString(QKeySequence::NativeText)));
    };
    connect(&preferences, &Preferences::changed, this, name);
    connect(&preferences, &Preferences::keysChanged, this, name);
    name();
}

QToolButton *ClusterBar::addButton(const QString &iconName, const QString &text)
{
    auto *button = new QToolButton(this);
    button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    button->setIcon(icon(iconName));
    button->setText(text);
    addWidget(button);
    return button;
}

void ClusterBar::addEnvironment(Environment environment)
{
    if (environment == Environment::None)
        return;
    auto *label = new StateLabel(this);
    label->setContentsMargins(6, 0, 10, 0);
    label->showMessage(environment == Environment::Production ? State::Warning : State::Info, environmentText(environment));
    addWidget(label);
}

void ClusterBar::listNodes()
{
    QMenu *menu = m_node->menu();
    menu->clear();
    connect(menu->addAction(tr("Any node that is ready")), &QAction::triggered, this, [this] { m_client.pin({}); });
    for (const QUrl &node : m_client.nodes())
        connect(menu->addAction(tr("Only %1").arg(shortAddress(node))), &QAction::triggered, this, [this, node] { m_client.pin(node); });
    if (!m_client.addresses().hasPlainHttpNodes())
        return;
    menu->addSeparator();
    QAction *plainHttp = menu->addAction(tr("Allow plain HTTP (sends credentials unencrypted)"));
    plainHttp->setCheckable(true);
    plainHttp->setChecked(m_client.addresses().allowsPlainHttp() == true);
    connect(plainHttp, &QAction::triggered, this, [this](bool isAllowed) { m_client.allowPlainHttp(isAllowed); });
}

void ClusterBar::follow()
{
    const ConnectionState &state = m_client.state();
    const QString name = state.isBalancer ? tr("Load balancer") : plainCaption(state.nodeName);
    m_node->setText(state.phase == ConnectionState::Phase::Online ? name : tr("No node"));
    m_node->setEnabled(state.phase != ConnectionState::Phase::Closed);
    if (m_writing)
        m_writing->setText(m_guard.policy() == WriteGuard::Policy::Never ? tr("Read-only")
                           : m_guard.isOpen()                            ? tr("Disable write access")
                                                                         : tr("Enable write access…"));
    showHealth();
}

void ClusterBar::showHealth()
{
    const Cell up = m_statusFeed.cluster() || m_statusFeed.error() ? nodesUpCell(m_statusFeed) : Cell();
    m_health->showMessage(up.state, up.text);
    m_health->setToolTip(plainTip(up.tip));
}

void ClusterBar::paintEvent(QPaintEvent *event)
{
    QToolBar::paintEvent(event);
    if (!m_colour.isEmpty())
        QPainter(this).fillRect(0, height() - stripeHeight, width(), stripeHeight, panelColour(palette(), m_colour));
}

} // namespace mdash::console

#include "moc_clusterbar.cpp"
