#include "features/alerting/integrations/urltemplate.h"

#include "base/percentencoding.h"
#include "base/utf8.h"
#include "features/alerting/integrations/notificationtexts.h"

#include <QDateTime>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace mdash {
namespace {

TimePoint timeInPayload(const JsonValue &text)
{
    return fromEpochMillis(QDateTime::fromString(text.text(), Qt::ISODate).toMSecsSinceEpoch());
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

/// Encodes characters that the template or a whole URL from a label may contain but a URL may not, such as spaces.
/// The host is unchanged.
std::string withEncodedPath(std::string_view url)
{
    const std::size_t scheme = url.find("://");
    const std::size_t path = scheme == url.npos ? url.size() : std::min(url.find_first_of("/?#", scheme + 3), url.size());
    static const QRegularExpression encodedTwice(u"%25(?=[[:xdigit:]]{2})"_s);
    QString encoded = QString::fromStdString(percentEncode(url.substr(path), ":/?#[]@!$&'()*+,;="));
    return std::string(url.substr(0, path)) + encoded.replace(encodedTwice, u"%"_s).toStdString();
}

} // namespace

Result<std::string> expandedUrl(const std::string &source, const JsonValue &payload, const TemplateLibrary::Files &templates)
{
    constexpr std::size_t maxUrlLength = 16u << 10;
    const NotificationSubject subject{.orgId = OrgId{payload["orgId"].integer()},
                                      .receiver = payload["receiver"].text(),
                                      .groupKey = std::string(payload["groupKey"].string()),
                                      .groupLabels = readLabels(payload["groupLabels"].json()),
                                      .rootUrl = std::string(payload["externalURL"].string())};
    std::vector<AlertInstance> instances;
    NotificationContent content;
    for (const JsonValue &alert : payload["alerts"].elements()) {
        (alert["status"].string() == "firing" ? content.firing : content.resolved).push_back(instances.size());
        instances.push_back(instanceInPayload(alert, subject.orgId));
    }
    NotificationData data(subject, instances, content);
    data.status = payload["status"].string(); // these three also count the alerts that the payload omits
    data.commonLabels = readLabels(payload["commonLabels"].json());
    data.commonAnnotations = readLabels(payload["commonAnnotations"].json());

    TemplateLibrary &library = TemplateLibrary::of(subject.orgId, templates);
    tmpl::RunOptions options = messageRunOptions(data, library.definitions());
    options.maxOutputLength = maxUrlLength;
    options.syntax = tmpl::Syntax::RequestUrl;
    tmpl::Run run(options);
    const auto url =
        library.read(source).and_then([&](const tmpl::Template &read) { return run.expand(read, data.dot(data.alerts.size())); });
    if (!url)
        return fail(ErrorCode::InvalidInput,
                    userText("integrations.urlTemplateFailed", u"the URL template failed: %1"_s, url.error().text()));
    const std::string encoded = withEncodedPath(trimmed(*url));
    if (run.isCut() || (encoded != noopUrl && !isHttpUrl(encoded)))
        return fail(ErrorCode::InvalidInput,
                    userText("integrations.invalidTemplatedUrl",
                             u"the URL template must produce a URL of at most 16 KiB that starts with http:// or https://"_s));
    return encoded;
}

} // namespace mdash
