#include "panels/upgrade/dashboardfile.h"

#include "base/textfile.h"
#include "base/try.h"
#include "panels/upgrade/dashboardforms.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<std::string> dashboardInFile(std::string_view bytes)
{
    const std::string text = TRY(decodeText(bytes));
    const auto document = JsonDocument::parse(text);
    if (!document)
        return fail(document.error().code, userText("dashboards.jsonSyntaxHint", u"%1 (JSON does not allow comments or trailing commas)"_s,
                                                    document.error().detail));
    if (!document->root().isObject())
        return fail(ErrorCode::InvalidInput, userText("json.notObject", u"expected a JSON object"_s));
    return flatDashboard(document->root(), text);
}

} // namespace mdash
