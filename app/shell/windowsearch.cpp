#include "shell/windowsearch.h"

#include "shell/commands.h"
#include "widgets/icons.h"

#include <QAction>
#include <QDockWidget>
#include <QMenu>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

/// An action with a menu stands for the entries of that.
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

} // namespace

WindowSearch::WindowSearch(PageShelf &shelf, PageTabs &tabs) : m_shelf(shelf), m_tabs(tabs) {}

void WindowSearch::open(const QString &typed)
{
    m_shelf.makeAll();
    auto *palette = new CommandPalette(tr("Search or run…"), tr("> action    @ user    # dashboard    ! node    Ctrl+Enter: in a new tab"),
                                       std::bind_front(&WindowSearch::find, this), *m_tabs.window());
    palette->ask(typed);
}

void WindowSearch::find(const QString &typed, QObject *context, const CommandPalette::Found &found)
{
    if (isPageAddress(typed)) {
        const auto address = parsePageAddress(typed, m_shelf.source().ids);
        return found({address ? leadingTo(*address, {tr("Go to this address"), address->profile, icon(u"arrow-right"_s)})
                              : PaletteEntry{address.error().detail}});
    }
    for (const ThingKind &kind : m_shelf.source().things) {
        if (typed.startsWith(kind.prefix))
            return findThings(kind, typed.mid(1).trimmed(), context, found);
    }
    found(typed.startsWith(u'>') ? fittingEntries(actions(), typed.mid(1)) : fittingEntries(everything(), typed));
}

void WindowSearch::findThings(const ThingKind &kind, const QString &typed, QObject *context, const CommandPalette::Found &found)
{
    kind.find(typed, context, [this, &kind, found](const Result<std::vector<ThingKind::Thing>> &things) {
        if (!things)
            return found({{things.error().detail}});
        std::vector<PaletteEntry> entries;
        for (const ThingKind::Thing &thing : *things)
            entries.push_back(leadingTo({.page = kind.page, .object = thing.object}, {thing.title, thing.detail, icon(kind.icon)}));
        found(std::move(entries));
    });
}

PaletteEntry WindowSearch::leadingTo(const PageAddress &address, PaletteEntry entry)
{
    entry.run = [this, address] { Q_EMIT placeChosen(address, false); };
    entry.runInTab = [this, address] { Q_EMIT placeChosen(address, true); };
    return entry;
}

std::vector<PaletteEntry> WindowSearch::actions() const
{
    std::vector<PaletteEntry> entries;
    if (const Page *page = m_tabs.current())
        listActions(page->actions(), {}, entries);
    const QWidget &window = *m_tabs.window();
    for (const QDockWidget *dock : window.findChildren<QDockWidget *>(Qt::FindDirectChildrenOnly))
        listActions(dock->actions(), {}, entries);
    listActions(window.actions(), {}, entries);
    return entries;
}

std::vector<PaletteEntry> WindowSearch::everything()
{
    std::vector<PaletteEntry> entries;
    for (const Page *page : m_shelf.pages())
        entries.push_back(leadingTo({.page = page->place().id}, {page->place().title, page->place().group, icon(page->place().icon)}));
    for (const QString &name : m_clusters ? m_clusters() : QStringList())
        entries.push_back({name, tr("Cluster"), icon(u"layers"_s), [this, name] { Q_EMIT clusterChosen(name); }});
    std::ranges::move(actions(), std::back_inserter(entries));
    return entries;
}

} // namespace mdash::console

#include "moc_windowsearch.cpp"
