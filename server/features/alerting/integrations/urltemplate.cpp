#include "features/alerting/integrations/urltemplate.h"

#include "base/percentencoding.h"
#include "base/utf8.h"
#include "features/alerting/integrations/messagetexts.h"

#include <QDateTime>

using namespace Qt::StringLiterals;

namespace mdash {
namespace {

qint64 timeInPayload(const JsonValue &text)
{
    return QDateTime::fromString(text.text(), Qt::ISODate).toMSecsSinceEpoch();
}

AlertInstance instanceInPayload(const JsonValue &alert, OrgId orgId)
{
    AlertInstance instance{.orgId = orgId, .ruleUid = alert["ruleUID"].text(u"(received)"_s)};
    instance.labelsHash = alert["fingerprint"].string();
    instance.labels = readLabels(alert["labels"].json());
    instance.annotations = readLabels(alert["annotations"].json());
    instance.annotations["__generatorURL__"] = alert["generatorURL"].string();
    instance.value = alert["valueString"].string();
    instance.startsAt = timeInPayload(alert["startsAt"]);
    instance.resolvedAt = timeInPayload(alert["endsAt"]);
    return instance;
}

/// Encodes what a label may bring and a URL may not have, such as spaces. The host stays as it is.
std::string withEncodedPath(std::string_view url)
{
    const std::size_t scheme = url.find("://");
    const std::size_t path = scheme == url.npos ? url.size() : std::min(url.find_first_of("/?#", scheme + 3), url.size());
    return std::string(url.substr(0, path)) + percentEncode(url.substr(path), "%:/?#[]@!$&'()*+,;=");
}

} // namespace

Result<std::string> expandedUrl(const std::string &source, const JsonValue &payload, const TemplateLibrary::Files &templates)
{
    constexpr std::size_t longestUrl = 16u << 10;
    const MessageSubject subject{.orgId = OrgId{payload["orgId"].integer()},
                                 .receiver = payload["receiver"].text(),
                                 .groupKey = std::string(payload["groupKey"].string()),
                                 .groupLabels = readLabels(payload["groupLabels"].json()),
                                 .rootUrl = std::string(payload["externalURL"].string())};
    std::vector<AlertInstance> instances;
    MessageContent content;
    for (const JsonValue &alert : payload["alerts"].elements()) {
        (alert["status"].string() == "firing" ? content.firing : content.resolved).push_back(instances.size());
        instances.push_back(instanceInPayload(alert, subject.orgId));
    }
    MessageData data(subject, instances, content);
    data.status = payload["status"].string(); // these three also count the alerts that the payload leaves out
    data.commonLabels = readLabels(payload["commonLabels"].json());
    data.commonAnnotations = readLabels(payload["commonAnnotations"].json());

    TemplateLibrary &library = TemplateLibrary::of(subject.orgId, templates);
    tmpl::RunOptions options = messageRunOptions(data, library.definitions());
    options.longestOutput = longestUrl;
    tmpl::Run run(options);
    const auto url =
        library.read(source).and_then([&](const tmpl::Template &read) { return run.expand(read, data.dot(data.alerts.size())); });
    if (!url)
        return fail(ErrorCode::InvalidInput, u"the template of the URL failed: %1"_s.arg(fromUtf8(url.error().text())));
    const std::string encoded = withEncodedPath(trimmed(*url));
    if (run.isCut() || (encoded != noopUrl && !isWebAddress(encoded)))
        return fail(ErrorCode::InvalidInput, u"the template of the URL must give at most 16 KiB that begin with http:// or https://"_s);
    return encoded;
}

} // namespace mdash
