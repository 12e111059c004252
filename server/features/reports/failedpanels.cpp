#include "features/reports/failedpanels.h"

#include "base/json.h"
#include "base/try.h"

#include <map>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// A panel of an unsupported type has not failed: its data is shown as a table.
std::optional<QString> failureOfPanelView(const JsonValue &view)
{
    if (view["error"].isObject() && view["error"]["messageId"].string() != "panel.unsupported")
        return view["error"]["message"].text();
    for (const JsonValue &notice : view["notices"].elements()) {
        if (notice["severity"].string() == "error")
            return notice["text"].text();
    }
    return std::nullopt;
}

} // namespace

QString FailedPanels::shortList() const
{
    constexpr qsizetype maxNamed = 10;
    const QString named = names.mid(0, maxNamed).join(u", ");
    return names.size() > maxNamed ? u"%1 (+%2)"_s.arg(named, QString::number(names.size() - maxNamed)) : named;
}

UserText FailedPanels::summary() const
{
    return userText("reports.panelsFailed", u"Failed panels: %1. First error: %2"_s, shortList(), firstError);
}

Result<FailedPanels> failedPanelsIn(std::string_view lines)
{
    constexpr qsizetype maxNameLength = 80, maxErrorLength = 500;
    FailedPanels failed;
    std::map<QString, QString> errors; // by name, so that the result does not depend on which query ended first
    while (!lines.empty()) {
        const std::string_view text = lines.substr(0, lines.find('\n'));
        lines.remove_prefix(std::min(text.size() + 1, lines.size()));
        if (text.find(R"("error")") == std::string_view::npos)
            continue;
        const JsonDocument document = TRY(JsonDocument::parse(text));
        const JsonValue line = document.root(), view = line["view"];
        if (line["kind"].string() == "variable" && !line["error"].string().empty()) {
            errors.emplace(u'$' + line["name"].text(), line["error"].text());
            failed.mayRecover = true;
        } else if (const auto error = failureOfPanelView(view)) {
            const QString title = view["title"].text().simplified();
            errors.emplace(title.isEmpty() ? u"#%1"_s.arg(line["id"].integer()) : title, *error);
            failed.mayRecover = failed.mayRecover || view["state"].string() != "unsupported";
        }
    }
    for (const auto &[name, error] : errors)
        failed.names.append(name.left(maxNameLength).remove(QChar::Null));
    if (!errors.empty())
        failed.firstError = errors.begin()->second.left(maxErrorLength).remove(QChar::Null);
    return failed;
}

} // namespace mdash
