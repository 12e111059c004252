#include "shell/windowsearch.h"

#include "shell/commands.h"
#include "widgets/actionbar.h"
#include "widgets/icons.h"

#include <QAction>
#include <QDockWidget>
#include <QMenu>
#include <QPushButton>
#include <QTimer>

#include <span>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash::console {
namespace {

/// An action with a menu is replaced by the menu's entries.
void listActions(const QList<QAction *> &actions, const QString &above, std::vector<PaletteEntry> &entries)
{
    for (QAction *action : actions) {
        if (!action->isEnabled() || action->text().isEmpty() || action->property("page").isValid())
            continue;
        const QString title = above + bareTitle(action->text());
        if (const QMenu *menu = action->menu()) {
            listActions(menu->actions(), title + u": "_s, entries);
            continue;
        }
        entries.push_back({title, action->shortcut().toString(QKeySequence::NativeText), action->icon(), [guarded = QPointer(action)] {
                               if (QAction *still = guarded; still && still->isEnabled())
                                   still->trigger();
                           }});
    }
}

/// The buttons of banners and forms can be many presses of Tab away.
void listButtons(const QWidget &page, std::vector<PaletteEntry> &entries)
{
    for (QPushButton *button : page.findChildren<QPushButton *>()) {
        const QString title = bareTitle(button->text());
        if (!button->isVisible() || !button->isEnabled() || title.isEmpty() || std::ranges::count(entries, title, &PaletteEntry::title) > 0)
            continue;
        entries.push_back({title, {}, button->icon(), [guarded = QPointer(button), text = button->text()] {
                               if (QPushButton *still = guarded; still && still->isVisible() && still->text() == text)
                                   still->click();
                           }});
    }
}

/// Alternative search terms for pages.
std::vector<std::pair<QString, PageUrl>> searchAliases()
{
    return {{WindowSearch::tr("License"), {.page = u"licence"_s}},
            {WindowSearch::tr("Single sign-on (SSO, OAuth, LDAP)"), {.page = u"authentication"_s}},
            {WindowSearch::tr("Organizations"), {.page = u"organisations"_s}},
            {WindowSearch::tr("Service account tokens"), {.page = u"service-accounts"_s}},
            {WindowSearch::tr("Restore deleted dashboards"), {.page = u"dashboards"_s, .object = u"bin/"_s}},
            {WindowSearch::tr("Restore deleted rules"), {.page = u"alerting/rules"_s}},
            {WindowSearch::tr("Active alerts"), {.page = u"alerting/instances"_s}},
            {WindowSearch::tr("Notification templates"), {.page = u"alerting/contact-points"_s}},
            {WindowSearch::tr("Mute timings"), {.page = u"alerting/policies"_s}},
            {WindowSearch::tr("High availability and notifications"), {.page = u"alerting/ha"_s}},
            {WindowSearch::tr("Drain or resume a node"), {.page = u"nodes"_s}}};
}

/// The responses of one search, by kind.
struct PendingSearch
{
    std::vector<std::vector<PaletteEntry>> entries;
    qsizetype outstanding = 0;
    QString failure = {};
};

std::vector<PaletteEntry> mergedEntries(const std::vector<PaletteEntry> &local, const QString &typed, const PendingSearch &results)
{
    const auto loose = std::ranges::find_if_not(local, [&typed](const PaletteEntry &entry) { return fitsClosely(entry.title, typed); });
    std::vector<PaletteEntry> all(local.begin(), loose);
    if (results.outstanding > 0)
        all.push_back({.title = WindowSearch::tr("Searching…"), .isPending = true});
    for (std::size_t kind = 0; results.outstanding == 0 && kind < results.entries.size(); ++kind)
        all.insert(all.end(), results.entries[kind].begin(), results.entries[kind].end());
    all.insert(all.end(), loose, local.end());
    if (!results.failure.isEmpty())
        all.push_back({WindowSearch::tr("The results are incomplete: %1").arg(results.failure), {}, icon(u"triangle-alert"_s)});
    return all;
}

} // namespace

WindowSearch::WindowSearch(PageRegistry &pageRegistry, PageTabs &tabs) : m_pageRegistry(pageRegistry), m_tabs(tabs) {}

void WindowSearch::open(const QString &typed)
{
    m_pageRegistry.createAll();
    auto *palette = new CommandPalette(tr("Search or run…"),
                                       tr("Filter by actions: >    users: @    dashboards: #    nodes: !    Ctrl+Enter opens a new tab"),
                                       std::bind_front(&WindowSearch::find, this), *m_tabs.window());
    palette->prompt(typed);
}

void WindowSearch::find(const QString &typed, QObject *context, const CommandPalette::Found &found)
{
    if (isPageUrl(typed)) {
        const auto url = parsePageUrl(typed, m_pageRegistry.source().ids);
        return found(
            {url ? entryFor(*url, {tr("Go to this link"), url->profile, icon(u"arrow-right"_s)}) : PaletteEntry{url.error().detail}});
    }
    if (typed.startsWith(u'>'))
        return found(fittingEntries(actions(), typed.mid(1)));
    QList<const SearchProvider *> kinds;
    for (const SearchProvider &kind : m_pageRegistry.source().objects) {
        if (!kind.prefix.isNull() && typed.startsWith(kind.prefix))
            return searchCluster({&kind}, typed.mid(1).trimmed(), {}, context, found);
        if (!typed.trimmed().isEmpty())
            kinds.append(&kind);
    }
    searchCluster(kinds, typed.trimmed(), fittingEntries(everything(typed), typed), context, found);
}

void WindowSearch::searchCluster(const QList<const SearchProvider *> &kinds, const QString &typed, const std::vector<PaletteEntry> &local,
                                 QObject *context, const CommandPalette::Found &found)
{
    const auto results = std::make_shared<PendingSearch>(PendingSearch{std::vector<std::vector<PaletteEntry>>(kinds.size()), kinds.size()});
    found(mergedEntries(local, typed, *results));
    const bool isOneKind = kinds.size() == 1;
    for (std::size_t position = 0; const SearchProvider *kind : kinds) {
        const auto take = [=, this](const Result<std::vector<SearchProvider::SearchResult>> &objects) {
            if (objects)
                results->entries[position] = entriesOf(*kind, *objects, isOneKind ? objects->size() : 6);
            else if (isOneKind || objects.error().code != ErrorCode::Forbidden)
                results->failure = objects.error().detail;
            if (--results->outstanding == 0)
                found(mergedEntries(local, typed, *results));
        };
        QTimer::singleShot(120ms, context, [=] { kind->find(typed, context, take); }); // debounces typing
        ++position;
    }
}

std::vector<PaletteEntry> WindowSearch::entriesOf(const SearchProvider &kind, const std::vector<SearchProvider::SearchResult> &objects,
                                                  std::size_t limit)
{
    std::vector<PaletteEntry> entries;
    for (const SearchProvider::SearchResult &object : std::span(objects).first(std::min(limit, objects.size()))) {
        const QString detail = object.detail.isEmpty() ? kind.title : u"%1 · %2"_s.arg(kind.title, object.detail);
        entries.push_back(entryFor({.page = kind.page, .object = object.object}, {object.title, detail, icon(kind.icon)}));
    }
    return entries;
}

PaletteEntry WindowSearch::entryFor(const PageUrl &url, PaletteEntry entry)
{
    entry.run = [this, url] { Q_EMIT placeChosen(url, false); };
    entry.runInTab = [this, url] { Q_EMIT placeChosen(url, true); };
    return entry;
}

std::vector<PaletteEntry> WindowSearch::actions() const
{
    std::vector<PaletteEntry> entries;
    if (const Page *page = m_tabs.current()) {
        QList<QAction *> all = page->pageActions();
        for (const ActionBar *bar : page->findChildren<ActionBar *>())
            all += bar->isVisible() ? bar->offered() : QList<QAction *>();
        QList<QAction *> distinct, inMenus;
        for (QAction *action : all + page->actions()) {
            if (!distinct.contains(action) && !inMenus.contains(action))
                distinct.append(action);
            if (const QMenu *menu = action->menu())
                inMenus += menu->actions();
        }
        listActions(distinct, {}, entries);
        listButtons(*page, entries);
    }
    const QWidget &window = *m_tabs.window();
    for (const QDockWidget *dock : window.findChildren<QDockWidget *>(Qt::FindDirectChildrenOnly))
        listActions(dock->actions(), {}, entries);
    listActions(window.actions(), {}, entries);
    return entries;
}

/// Each entry opens its page before it runs the action.
std::vector<PaletteEntry> WindowSearch::otherPagesActions()
{
    std::vector<PaletteEntry> entries;
    for (const Page *page : m_pageRegistry.pages()) {
        const std::size_t first = entries.size();
        if (page != m_tabs.current())
            listActions(page->pageActions(), {}, entries);
        for (PaletteEntry &entry : std::span(entries).subspan(first)) {
            entry.detail = page->place().title;
            entry.run = [this, id = page->place().id, run = entry.run] {
                Q_EMIT placeChosen({.page = id}, false);
                run();
            };
        }
    }
    return entries;
}

std::vector<PaletteEntry> WindowSearch::everything(const QString &typed)
{
    std::vector<PaletteEntry> entries;
    for (const Page *page : m_pageRegistry.pages())
        entries.push_back(entryFor({.page = page->place().id}, {page->place().title, page->place().group, icon(page->place().icon)}));
    for (const QString &name : m_clusters ? m_clusters() : QStringList())
        entries.push_back({name, tr("Cluster"), icon(u"layers"_s), [this, name] { Q_EMIT clusterChosen(name); }});
    std::ranges::move(actions(), std::back_inserter(entries));
    if (typed.trimmed().isEmpty())
        return entries;
    std::ranges::move(otherPagesActions(), std::back_inserter(entries));
    for (const auto &[title, url] : searchAliases()) {
        if (!fitsClosely(title, typed) || !m_pageRegistry.source().ids.contains(url.page))
            continue;
        const PagePlacement &place = m_pageRegistry.page(url.page).place();
        if (!fitsClosely(place.title, typed))
            entries.push_back(entryFor(url, {title, place.title, icon(place.icon)}));
    }
    return entries;
}

} // namespace mdash::console

#include "moc_windowsearch.cpp"
