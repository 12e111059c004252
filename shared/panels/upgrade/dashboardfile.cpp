#include "panels/upgrade/dashboardfile.h"

#include "base/textfile.h"
#include "panels/upgrade/dashboardforms.h"

#include <QJsonDocument>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// simdjson does not say where a text goes wrong.
Error withLine(Error error, const std::string &text)
{
    const QByteArray bytes = QByteArray::fromStdString(text);
    QJsonParseError problem;
    QJsonDocument::fromJson(bytes, &problem);
    if (problem.error != QJsonParseError::NoError)
        error.detail +=
            u" (line %1; JSON has no comments, and no comma before a closing bracket)"_s.arg(bytes.left(problem.offset).count('\n') + 1);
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
        return fail(ErrorCode::InvalidInput, u"expected a JSON object"_s);
    return flatDashboard(document->root(), *text);
}

} // namespace mdash
