#include "panels/views/unsupportedoptions.h"

#include "base/utf8.h"
#include "frames/numbertext.h"
#include "panels/views/builtinoptions.h"
#include "panels/views/panelchoices.h"
#include "panels/views/viewlegend.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

bool needsNoNotice(const JsonValue &value, std::string_view accepted)
{
    if (accepted == "<length>")
        return lengthIn(value).has_value();
    if (value.isArray() || value.isObject())
        return value.size() == 0;
    if (value.isString())
        return isListedIn(value.string(), accepted);
    return isListedIn(value.isNumber() ? plainText(value.number()) : value.json(), accepted);
}

} // namespace

void noteUnsupportedOptions(const PanelModel &panel, std::vector<Notice> &notices)
{
    constexpr qsizetype maxValueLength = 40;
    QStringList found;
    for (const OptionChoice &option : declaredOptionsOf(panel.type).unsupported) {
        const std::vector<JsonValue> values = optionValues(panel, option.path);
        const auto value = std::ranges::find_if(values, [&](const JsonValue &one) { return !needsNoNotice(one, option.known); });
        if (value == values.end())
            continue;
        const QString json = QString::fromStdString(value->json());
        found.append(fromUtf8(option.path) + u" = "_s + (json.size() > maxValueLength ? u"…"_s : json));
    }
    if (!found.isEmpty())
        notices.push_back({"info", userText("panels.optionsUnsupported", u"These options are not supported and are ignored: %1."_s,
                                            found.join(u", "_s))});
}

} // namespace mdash
