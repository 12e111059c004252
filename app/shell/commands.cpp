#include "shell/commands.h"

#include <QCoreApplication>
#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct Commands
{
    Q_DECLARE_TR_FUNCTIONS(Commands)
};

} // namespace

std::vector<WindowCommand> windowCommands()
{
    using Menu = WindowCommand::Menu;
    return {{u"clusters"_s, Menu::File, Commands::tr("&Clusters…"), u"Ctrl+O"_s, u"layers"_s},
            {u"open-writing"_s, Menu::File, Commands::tr("&Enable write access…"), u"Ctrl+E"_s, u"pencil"_s},
            {u"close-writing"_s, Menu::File, Commands::tr("Disab&le write access"), u"Ctrl+Shift+E"_s, {}, true},
            {u"new-tab"_s, Menu::File, Commands::tr("Open in a new &tab"), u"Ctrl+T"_s, u"plus"_s},
            {u"close-tab"_s, Menu::File, Commands::tr("Close t&ab"), u"Ctrl+W"_s, u"x"_s},
            {u"reopen-tab"_s, Menu::File, Commands::tr("&Reopen closed tab"), u"Ctrl+Shift+T"_s, {}, true},
            {u"close-window"_s, Menu::File, Commands::tr("Close &window"), u"Ctrl+Shift+W"_s},
            {u"quit"_s, Menu::File, Commands::tr("&Quit"), u"Ctrl+Q"_s},
            {u"copy-tsv"_s, Menu::Edit, Commands::tr("Copy as &TSV")},
            {u"copy-json"_s, Menu::Edit, Commands::tr("Copy as &JSON")},
            {u"copy-markdown"_s, Menu::Edit, Commands::tr("Copy as &Markdown"), {}, {}, true},
            {u"copy-address"_s, Menu::Edit, Commands::tr("Copy &link"), u"Ctrl+Shift+L"_s, u"share-2"_s},
            {u"refresh"_s, Menu::View, Commands::tr("&Refresh"), u"F5"_s, u"refresh-cw"_s},
            {u"pause"_s, Menu::View, Commands::tr("&Pause"), {}, u"pause"_s, true},
            {u"jobs"_s, Menu::View, Commands::tr("&Jobs"), u"Ctrl+J"_s},
            {u"log"_s, Menu::View, Commands::tr("&Window log")},
            {u"columns"_s, Menu::View, Commands::tr("Columns and &order…"), {}, u"table-2"_s, true},
            {u"larger"_s, Menu::View, Commands::tr("Lar&ger text"), u"Ctrl++"_s},
            {u"smaller"_s, Menu::View, Commands::tr("S&maller text"), u"Ctrl+-"_s},
            {u"usual-size"_s, Menu::View, Commands::tr("Defa&ult text size"), u"Ctrl+0"_s, {}, true},
            {u"take-layout"_s, Menu::Layouts, Commands::tr("&Load layout…")},
            {u"save-layout"_s, Menu::Layouts, Commands::tr("&Save layout…"), {}, u"save"_s},
            {u"remove-layout"_s, Menu::Layouts, Commands::tr("Re&move layout…")},
            {u"reset-layout"_s, Menu::Layouts, Commands::tr("&Reset layout"), {}, u"rotate-ccw"_s},
            {u"back"_s, Menu::Go, Commands::tr("&Back"), u"Alt+Left"_s},
            {u"forward"_s, Menu::Go, Commands::tr("&Forward"), u"Alt+Right"_s},
            {u"next-tab"_s, Menu::Go, Commands::tr("&Next tab"), u"Ctrl+Tab"_s},
            {u"previous-tab"_s, Menu::Go, Commands::tr("&Previous tab"), u"Ctrl+Shift+Tab"_s},
            {u"address"_s, Menu::Go, Commands::tr("Go to &link…"), u"Ctrl+L"_s},
            {u"search"_s, Menu::Go, Commands::tr("&Search or run…"), u"Ctrl+K"_s, u"search"_s, true},
            {u"manual"_s, Menu::Help, Commands::tr("&Manual"), {}, u"file-text"_s},
            {u"keys"_s, Menu::Help, Commands::tr("&Keyboard shortcuts"), u"F1"_s},
            {u"support-bundle"_s, Menu::Help, Commands::tr("Create a &support bundle…"), {}, u"download"_s, true},
            {u"about"_s, Menu::Help, Commands::tr("&About")}};
}

std::vector<FixedKeys> fixedKeys()
{
    QList<QKeySequence> digits;
    for (int digit = 1; digit <= 9; ++digit)
        digits.append(QKeySequence(u"Ctrl+%1"_s.arg(digit)));
    return {{Commands::tr("Go to page 1 to 9"), digits},
            {Commands::tr("Filter the list"), {QKeySequence(u"Ctrl+F"_s)}},
            {Commands::tr("Clear the filter"), {QKeySequence(u"Esc"_s)}},
            {Commands::tr("Select all rows"), {QKeySequence(u"Ctrl+A"_s)}},
            {Commands::tr("Copy the selected rows"), {QKeySequence(u"Ctrl+C"_s)}}};
}

QString bareTitle(QString title)
{
    static const QRegularExpression marks(uR"(\(&\w\)|&(?!&)|…)"_s); // Chinese puts mnemonics in parentheses
    return title.remove(marks);
}

} // namespace mdash::console
