#include "shell/pagetabs.h"

#include "models/texts.h"
#include "shell/taborder.h"
#include "widgets/discardprompt.h"
#include "widgets/filterbar.h"
#include "widgets/icons.h"
#include "widgets/rowsview.h"

#include <QApplication>
#include <QLineEdit>
#include <QTabBar>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

template<class Part>
Part *firstUsableIn(const QWidget &page)
{
    const QList<Part *> parts = page.findChildren<Part *>();
    const auto found = std::ranges::find_if(parts, [&page](const Part *each) { return each->isVisibleTo(&page) && each->isEnabled(); });
    return found == parts.end() ? nullptr : *found;
}

} // namespace

// QStackedWidget is not used, because it takes the size of its largest page and lays out hidden pages to compute it.
PageTabs::PageTabs(PageRegistry &pageRegistry, QWidget *parent) : QWidget(parent), m_pageRegistry(pageRegistry), m_bar(new QTabBar(this))
{
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(0);
    column->addWidget(m_bar);
    m_bar->setAccessibleName(tr("Tabs"));
    m_bar->setDocumentMode(true);
    m_bar->setExpanding(false);
    m_bar->setTabsClosable(true);
    m_bar->addTab({});
    for (const auto side : {QTabBar::LeftSide, QTabBar::RightSide})
        m_bar->setTabButton(0, side, nullptr);
    m_bar->setAutoHide(true);
    connect(m_bar, &QTabBar::currentChanged, this, &PageTabs::showCurrent);
    connect(m_bar, &QTabBar::tabCloseRequested, this, &PageTabs::closeTab);
    connect(&pageRegistry, &PageRegistry::created, this, &PageTabs::adopt);
    connect(&pageRegistry, &PageRegistry::discarded, this, &PageTabs::deletePages);
}

PageTabs::~PageTabs()
{
    for (const QObject *child : children()) // the children outlive the members
        child->disconnect(this);
}

void PageTabs::adopt(Page *page)
{
    page->hide();
    static_cast<QVBoxLayout *>(layout())->addWidget(page, 1);
    connect(page, &Page::objectChanged, this, [this, page](const QString &object, const QString &title) {
        m_active.insert(page, {object, title});
        name(page);
    });
}

void PageTabs::deletePages()
{
    for (Page *page : findChildren<Page *>(Qt::FindDirectChildrenOnly)) {
        page->blockSignals(true); // a late response must not set a badge
        page->hide();
        page->deleteLater();
    }
    m_tabs = {nullptr};
    m_active.clear();
    m_shown = m_closed = nullptr;
    while (m_bar->count() > 1)
        m_bar->removeTab(1);
}

void PageTabs::name(Page *page)
{
    const int tab = static_cast<int>(m_tabs.indexOf(page));
    if (tab < 0)
        return;
    const QString title = tab == 0 ? QString() : m_active.value(page).title.simplified();
    const QString shortened = fontMetrics().elidedText(title, Qt::ElideRight, 30 * fontMetrics().averageCharWidth());
    m_bar->setTabText(tab, plainCaption(title.isEmpty() ? page->place().title : shortened));
    m_bar->setTabToolTip(tab, title.isEmpty() ? QString() : plainTip(u"%1: %2"_s.arg(page->place().title, title)));
    m_bar->setTabIcon(tab, icon(page->place().icon));
}

PageUrl PageTabs::urlOf(const Page *page) const
{
    if (!page)
        return {};
    const auto *bar = page->findChild<FilterBar *>();
    return {.page = page->place().id, .object = m_active.value(page).object, .filter = bar ? bar->text() : QString()};
}

PageUrl PageTabs::url() const
{
    return urlOf(m_shown);
}

QList<PageUrl> PageTabs::further() const
{
    QList<PageUrl> addresses;
    for (const Page *page : m_tabs.sliced(1))
        addresses.append(urlOf(page));
    return addresses;
}

void PageTabs::place(Page &page, const PageUrl &url)
{
    if (url.object.isEmpty() && url.filter.isEmpty())
        return;
    if (auto *bar = page.findChild<FilterBar *>())
        bar->setText(url.filter); // a previous filter could hide the object
    else if (!url.filter.isEmpty())
        page.showFiltered(url.filter);
    if (url.object.isEmpty())
        return;
    if (m_active.value(&page).object != url.object)
        m_active.insert(&page, {url.object, url.object}); // placeholder title until the page has loaded
    page.showObject(url.object);
}

void PageTabs::go(const PageUrl &url)
{
    Page &page = m_pageRegistry.page(url.page);
    m_tabs.first() = &page;
    place(page, url);
    name(&page);
    m_bar->setCurrentIndex(0);
    showCurrent();
}

void PageTabs::append(Page &page)
{
    m_tabs.append(&page);
    m_bar->addTab({});
    name(&page);
    Q_EMIT tabsChanged();
}

void PageTabs::add(const PageUrl &url)
{
    Page &page = m_pageRegistry.another(url.page);
    place(page, url);
    append(page);
}

void PageTabs::open(const PageUrl &url)
{
    add(url);
    m_bar->setCurrentIndex(m_bar->count() - 1);
}

void PageTabs::step(int steps)
{
    m_bar->setCurrentIndex((m_bar->currentIndex() + steps + m_bar->count()) % m_bar->count());
}

bool PageTabs::canClose() const
{
    return m_bar->currentIndex() > 0;
}

void PageTabs::closeCurrent()
{
    closeTab(m_bar->currentIndex());
}

void PageTabs::closeTab(int tab)
{
    if (tab <= 0)
        return;
    const QPointer<Page> closing = m_tabs[tab];
    const QStringList unsaved = unsavedChangesIn(*closing);
    if (!confirmDiscard(*window(), unsaved) || !closing || m_tabs.value(tab) != closing)
        return;
    m_tabs.removeAt(tab);
    if (Page *older = unsaved.isEmpty() ? std::exchange(m_closed, closing.data()) : closing.data()) {
        older->disconnect(this);
        m_active.remove(older);
        older->deleteLater();
    }
    m_bar->removeTab(tab);
    Q_EMIT tabsChanged();
}

void PageTabs::reopen()
{
    if (Page *page = std::exchange(m_closed, nullptr)) {
        append(*page);
        m_bar->setCurrentIndex(m_bar->count() - 1);
    }
}

void PageTabs::focusPage()
{
    if (!m_shown || isHidden())
        return;
    QWidget *wanted = m_shown->focusWidget();
    if (!wanted || wanted == m_shown || !wanted->isVisibleTo(m_shown) || !wanted->isEnabled()) {
        const QWidgetList stops = tabStopsIn(*m_shown); // empty until the window is shown
        const auto list = std::ranges::find_if(stops, [](QWidget *each) { return qobject_cast<RowsView *>(each) != nullptr; });
        wanted = list == stops.end() ? firstUsableIn<RowsView>(*m_shown) : *list;
    }
    (wanted ? wanted : m_shown)->setFocus();
}

void PageTabs::focusFilter()
{
    if (!m_shown || isHidden())
        return;
    const QWidget *bar = firstUsableIn<FilterBar>(*m_shown);
    if (auto *field = firstUsableIn<QLineEdit>(bar ? *bar : *m_shown))
        field->setFocus(Qt::ShortcutFocusReason);
}

void PageTabs::showCurrent()
{
    Page *page = m_tabs.value(m_bar->currentIndex());
    if (!page || page == m_shown)
        return;
    Page *before = std::exchange(m_shown, page);
    const bool hadFocus = before && before->isAncestorOf(QApplication::focusWidget());
    if (hadFocus)
        setFocus(); // otherwise hide() moves the focus through the old page, which loses its focus widget
    if (before)
        before->hide();
    page->show();
    if (hadFocus)
        focusPage();
    Q_EMIT currentChanged();
    Q_EMIT tabsChanged();
}

} // namespace mdash::console

#include "moc_pagetabs.cpp"
