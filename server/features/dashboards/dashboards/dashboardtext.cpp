#include "features/dashboards/dashboards/dashboardtext.h"

#include "base/textfile.h"
#include "base/try.h"
#include "base/utf8.h"
#include "panels/upgrade/dashboardfile.h"
#include "platform/yaml/yamlvalue.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

bool isOtherManifest(const YamlValue &document)
{
    const YamlValue resource = document["spec"]["template"].exists() ? document["spec"]["template"] : document;
    return document["kind"].exists() && !resource["kind"].text().value_or(QString()).startsWith("Dashboard"_L1);
}

} // namespace

Result<std::string> jsonOfYaml(std::string_view bytes)
{
    if (bytes.size() > (8u << 20))
        return fail(
            ErrorCode::InvalidInput,
            userText("dashboards.yamlTooLarge", u"the YAML has %1 bytes: at most 8 MiB are accepted, or 16 MiB of JSON"_s, bytes.size()));
    auto documents = TRY(decodeCommentedText(bytes).and_then(YamlValue::parseSent));
    if (documents.size() > 1)
        std::erase_if(documents, isOtherManifest);
    if (documents.size() != 1)
        return fail(ErrorCode::InvalidInput,
                    userText("dashboards.yamlHasSeveral", u"the YAML has %1 dashboards: expected one"_s, documents.size()));
    if (!documents.front().isMapping())
        return documents.front().failExpecting(userText("expected.jsonOrYamlObject", u"a JSON object or a YAML mapping"_s));
    return documents.front().json(16u << 20);
}

Result<std::string> dashboardInText(std::string_view bytes)
{
    const std::string text = TRY(decodeCommentedText(bytes));
    return trimmed(text).starts_with('{') ? dashboardInFile(text) : jsonOfYaml(text).and_then(dashboardInFile);
}

} // namespace mdash
