#include "widgets/page.h"

#include "models/texts.h"
#include "widgets/actionbar.h"
#include "widgets/banner.h"
#include "widgets/card.h"
#include "widgets/filterbar.h"
#include "widgets/icons.h"
#include "widgets/statelabel.h"

#include <QDateTime>
#include <QTabBar>

namespace mdash::console {

Page::Page(PagePlacement place, QWidget *parent)
    : QWidget(parent), m_place(std::move(place)), m_body(new QVBoxLayout(this)), m_titles(new QHBoxLayout), m_age(new StateLabel(this)),
      m_actions(new ActionBar(this)), m_banner(new Banner(this))
{
    m_title = new Heading(m_place.title, this, Heading::Level::Page);
    m_title->setMinimumHeight(30); // the height of a button, so that titles do not move between pages
    auto *header = new QHBoxLayout;
    header->setSpacing(14);
    m_titles->setSpacing(20);
    m_titles->addWidget(m_title);
    header->addLayout(m_titles);
    header->addWidget(m_age);
    header->addStretch(1);
    header->addWidget(m_actions);
    m_age->hide();
    setFreshness(*this, Freshness::Loading);
    m_body->setContentsMargins(14, 10, 14, 12);
    m_body->setSpacing(10);
    m_body->addLayout(header);
    m_body->addWidget(m_banner);
    connect(m_banner, &Banner::actionTriggered, this, &Page::refresh);
}

void Page::showSections(const QList<PagePlacement> &places)
{
    QList<PagePlacement> sections = places;
    sections.removeIf([this](const PagePlacement &other) { return other.entryId() != m_place.entryId(); });
    if (sections.size() < 2 || (m_sections && m_sections->count() == sections.size()))
        return;
    std::ranges::stable_partition(sections, [](const PagePlacement &each) { return each.sectionOf.isEmpty(); });
    delete m_sections;
    m_sections = new QTabBar(this);
    m_sections->setAccessibleName(sections.first().title);
    m_sections->setUsesScrollButtons(false);
    m_sections->setDrawBase(false);
    for (const PagePlacement &each : std::as_const(sections)) {
        const int index = m_sections->addTab(plainCaption(each.title));
        if (each.id == m_place.id)
            m_sections->setCurrentIndex(index);
    }
    connect(m_sections, &QTabBar::currentChanged, this, [this, sections, own = m_sections->currentIndex()](int index) {
        if (index == own)
            return;
        m_sections->setCurrentIndex(own); // the other page has a bar of its own
        Q_EMIT pageRequested(sections.at(index).id, {});
    });
    m_title->setText(sections.first().title);
    m_titles->addWidget(m_sections);
}

void Page::showFiltered(const QString &filter)
{
    if (auto *bar = findChild<FilterBar *>())
        bar->setText(filter);
}

void Page::setReady()
{
    m_respondedAt = QDateTime::currentMSecsSinceEpoch();
    m_banner->clear();
    setFreshness(*this, Freshness::Fresh);
    showAge();
    m_progress = Progress::Ready;
    Q_EMIT progressChanged();
}

void Page::setFailed(const Error &error)
{
    m_error = error;
    if (error.code == ErrorCode::NotFound) // the node lacks the page's API route
        m_error.detail = tr("This node does not support the page. It may run an older version than the console.");
    m_progress = Progress::Failed;
    showFailure(*this, error);
    showAge();
    showError();
    Q_EMIT progressChanged();
}

void Page::showError()
{
    const bool isForbidden = m_error.code == ErrorCode::Forbidden;
    if (m_progress != Progress::Failed || (m_isOutage && !isForbidden))
        return m_banner->clear();
    const QString word = isForbidden ? tr("Permission denied.") : m_respondedAt ? tr("Refresh failed.") : tr("Loading failed.");
    m_banner->showError(isForbidden ? State::Info : State::Warning, word, m_error, isForbidden ? QString() : tr("Retry"));
}

void Page::showAge()
{
    const bool isOld = m_respondedAt > 0 && freshnessOf(*this) != Freshness::Fresh;
    if (isOld)
        m_age->showMessage(State::Unknown,
                           tr("Last updated %1 ago").arg(durationText(QDateTime::currentMSecsSinceEpoch() - m_respondedAt)));
    m_age->setVisible(isOld);
}

void Page::markStale()
{
    if (freshnessOf(*this) == Freshness::Fresh)
        setFreshness(*this, Freshness::Stale);
    showAge();
}

void Page::setOutage(bool isOutage, bool servesReads)
{
    m_isOutage = isOutage;
    if (isOutage && !servesReads && freshnessOf(*this) == Freshness::Loading)
        setFreshness(*this, Freshness::Failed);
    if (isOutage && !servesReads)
        markStale();
    showError();
}

void Page::addPageAction(QAction *action)
{
    m_actions->add(action);
}

QList<QAction *> Page::pageActions() const
{
    return m_actions->offered();
}

} // namespace mdash::console

#include "moc_page.cpp"
