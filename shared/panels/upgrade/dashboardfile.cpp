#include "panels/upgrade/dashboardfile.h"

#include "base/textfile.h"
#include "panels/upgrade/dashboardforms.h"

#include <QJsonDocument>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// simdjson does not report the position of a syntax error.
Error withLine(Error error, const std::string &text)
{
    const QByteArray bytes = QByteArray::fromStdString(text);
    QJsonParseError problem;
    QJsonDocument::fromJson(bytes, &problem);
    if (problem.error != QJsonParseError::NoError)
        error.detail = userText("dashboards.jsonSyntaxHint", u"%1 (line %2; JSON does not allow comments or trailing commas)"_s,
                                error.detail, bytes.left(problem.offset).count('\n') + 1);
    return error;
}

} // namespace

Result<std::string> dashboardInFile(std::string_view bytes)
{
    auto text = decodeText(bytes);
    const auto document = text.and_then([](const std::string &json) { return JsonDocument::parse(json); });
    if (!document)
        return tl::unexpected(text ? withLine(document.error(), *text) : text.error());
    if (!document->root().isObject())
        return fail(ErrorCode::InvalidInput, userText("json.notObject", u"expected a JSON object"_s));
    return flatDashboard(document->root(), *text);
}

} // namespace mdash
