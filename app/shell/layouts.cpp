#include "shell/layouts.h"

#include "client/fileio.h"

#include <QDockWidget>
#include <QJsonArray>
#include <QJsonDocument>
#include <QMainWindow>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

constexpr int layoutVersion = 1;
constexpr qsizetype maxRestoredTabs = 20;

QJsonObject layoutsIn(const QString &file)
{
    return QJsonDocument::fromJson(readSmallFile(file).value_or(QByteArray())).object();
}

QString packed(const QByteArray &bytes)
{
    return QString::fromLatin1(bytes.toBase64());
}

QByteArray unpacked(const QJsonValue &text)
{
    return QByteArray::fromBase64(text.toString().toLatin1());
}

} // namespace

Layouts::Layouts(QMainWindow &window, QDockWidget &navigation, PageRegistry &pageRegistry, PageTabs &tabs, const QString &folder)
    : m_window(window), m_navigation(navigation), m_pageRegistry(pageRegistry), m_tabs(tabs), m_tables(pageRegistry),
      m_file(folder + u"/layouts.json"_s), m_defaults(arrangement())
{}

void Layouts::connectTo(WindowMenus &menus)
{
    menus.on(u"save-layout"_s, [this] { promptForName(); });
    menus.on(u"reset-layout"_s, [this] { arrange(m_defaults); });
    menus.on(u"take-layout"_s, [this] {
        promptForLayout(tr("Layout to load"), [this](const QString &name) { arrange(read(u"named"_s).value(name).toObject()); });
    });
    menus.on(u"remove-layout"_s,
             [this] { promptForLayout(tr("Layout to remove"), [this](const QString &name) { write(u"named"_s, name, {}); }); });
}

QJsonObject Layouts::arrangement() const
{
    return {{u"version"_s, layoutVersion},
            {u"docks"_s, packed(m_window.saveState(layoutVersion))},
            {u"navigation"_s, m_navigation.isVisible() ? m_navigation.width() : 0},
            {u"tables"_s, m_tables.state()}};
}

void Layouts::arrange(const QJsonObject &layout)
{
    m_window.restoreState(unpacked(layout[u"docks"]), layoutVersion);
    m_window.setCorner(Qt::BottomLeftCorner, Qt::LeftDockWidgetArea); // a stored layout may have another
    m_navigation.show();
    const int kept = layout[u"navigation"].toInt();
    m_window.resizeDocks({&m_navigation}, {kept > 0 ? kept : m_navigation.widget()->sizeHint().width()}, Qt::Horizontal);
    m_tables.restore(layout[u"tables"].toObject());
}

QJsonObject Layouts::read(const QString &part) const
{
    QJsonObject layouts = layoutsIn(m_file).value(part).toObject();
    for (const QString &name : layouts.keys()) {
        if (layouts.value(name)[u"version"].toInt() != layoutVersion)
            layouts.remove(name);
    }
    return layouts;
}

/// Reloads the file first, because other windows write it too.
void Layouts::write(const QString &part, const QString &name, const QJsonObject &layout)
{
    QJsonObject all = layoutsIn(m_file), layouts = all.value(part).toObject();
    if (layouts.value(name).toObject() == layout)
        return;
    if (layout.isEmpty())
        layouts.remove(name);
    else
        layouts.insert(name, layout);
    all.insert(part, layouts);
    if (const auto written = writeAtomically(m_file, QJsonDocument(all).toJson().toStdString()); !written)
        Q_EMIT failed(written.error().detail);
}

void Layouts::restoreWindow(const QString &profileId)
{
    m_profileId = profileId;
    const QJsonObject layout = read(u"windows"_s).value(profileId).toObject();
    if (layout.isEmpty())
        return;
    m_window.restoreGeometry(unpacked(layout[u"geometry"]));
    arrange(layout);
    const QJsonArray tabs = layout[u"tabs"].toArray();
    for (qsizetype tab = 0; tab < std::min(tabs.size(), maxRestoredTabs); ++tab) {
        if (const auto url = parsePageUrl(tabs[tab].toString(), m_pageRegistry.source().ids))
            m_tabs.add(*url);
    }
}

void Layouts::saveWindow()
{
    if (m_profileId.isEmpty())
        return;
    QJsonArray tabs;
    for (PageUrl url : m_tabs.further()) {
        url.profile = m_profileId;
        tabs.append(url.text());
    }
    QJsonObject layout = arrangement();
    layout.insert(u"geometry", packed(m_window.saveGeometry()));
    layout.insert(u"tabs", tabs);
    write(u"windows"_s, m_profileId, layout);
}

void Layouts::promptForName()
{
    const auto offer = [this, known = read(u"named"_s).keys()](const QString &typed, QObject *, const CommandPalette::Found &found) {
        const QString name = typed.simplified().left(80);
        if (name.isEmpty())
            return found({{tr("Enter a name.")}});
        found({{.title = known.contains(name) ? tr("Replace the layout \"%1\"").arg(name) : tr("Save the layout as \"%1\"").arg(name),
                .run = [this, name] { write(u"named"_s, name, arrangement()); }}});
    };
    const QString hint = tr("A layout stores the docks, and the columns, order and filter of each table.");
    (new CommandPalette(tr("Layout name"), hint, offer, m_window))->prompt();
}

void Layouts::promptForLayout(const QString &prompt, const std::function<void(const QString &)> &run)
{
    std::vector<PaletteEntry> entries;
    for (const QString &name : read(u"named"_s).keys())
        entries.push_back({.title = name, .run = [run, name] { run(name); }});
    const auto offer = [entries](const QString &typed, QObject *, const CommandPalette::Found &found) {
        found(entries.empty() ? std::vector<PaletteEntry>{{tr("No layout is saved yet.")}} : fittingEntries(entries, typed));
    };
    (new CommandPalette(prompt, {}, offer, m_window))->prompt();
}

} // namespace mdash::console

#include "moc_layouts.cpp"
