#include "features/alerting/integrations/typesupport.h"
#include "platform/net/awsresponse.h"
#include "platform/net/awssignature.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

std::vector<IntegrationOption> snsOptions()
{
    using enum IntegrationOption::Kind;
    return {
        {"topic_arn", Template, userText("integrationOptions.topicArn", u"Topic ARN"_s), "",
         userText("integrationOptions.snsTargetHelp", u"Set either this, a target ARN or a phone number."_s)},
        secretOption({"sigv4.access_key", Text, userText("integrationOptions.accessKey", u"Access key"_s)}),
        secretOption({"sigv4.secret_key", Text, userText("integrationOptions.secretKey", u"Secret key"_s)}),
        {"sigv4.region", Text, userText("integrationOptions.region", u"Region"_s), "",
         userText("integrationOptions.regionHelp", u"If empty, that of the ARN."_s)},
        {"sigv4.role_arn", Text, userText("integrationOptions.roleArn", u"Role ARN"_s)},
        {"target_arn", Template, userText("integrationOptions.targetArn", u"Target ARN"_s)},
        {"phone_number", Template, userText("integrationOptions.phoneNumber", u"Phone number"_s)},
        {"subject", Template, userText("integrationOptions.subject", u"Subject"_s), defaultTitleTemplate},
        messageOption(),
        {"attributes", TemplatePairs, userText("integrationOptions.attributes", u"Attributes"_s), "",
         userText("integrationOptions.headersHelp", u"One name: value per line."_s)},
        {"api_url", Url, userText("integrationOptions.apiUrl", u"API URL"_s), "", {}, "https://"},
        matchReOption(),
    };
}

std::string snsRegion(const IntegrationSettings &settings)
{
    const QString arn = fromUtf8(settings.text(settings.isSet("topic_arn") ? "topic_arn" : "target_arn"));
    return settings.isSet("sigv4.region") ? settings.text("sigv4.region") : arn.section(u':', 3, 3).toStdString();
}

UserText snsProblem(const IntegrationSettings &settings)
{
    if (settings.isPresent("sigv4.access_key") != settings.isPresent("sigv4.secret_key"))
        return firstMissing(settings, {"sigv4.access_key", "sigv4.secret_key"});
    if (!settings.isPresent("sigv4.access_key") && settings.isSet("sigv4.profile"))
        return userText("integrations.snsProfile", u"sigv4.profile is not supported: use keys, a role or the node's own identity"_s);
    if (!settings.isSet("topic_arn") && !settings.isSet("target_arn") && !settings.isSet("phone_number"))
        return firstMissing(settings, {"topic_arn"});
    const std::string region = snsRegion(settings); // it becomes part of the host
    if (region.empty() || region.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") != region.npos)
        return invalidSetting("sigv4.region", userText("expected.awsRegion", u"a region such as eu-central-1"_s), region).value().detail;
    return {};
}

UserText snsWarning(const IntegrationSettings &settings)
{
    if (settings.isPresent("sigv4.access_key") && !settings.isSet("sigv4.role_arn"))
        return {};
    return userText("integrations.snsNeedsIdentity",
                    u"with a role or without keys, SNS sends only if the operator allows it in [aws_identity]: send a test"_s);
}

/// Other targets take more than a template can produce.
std::string truncatedForSns(const IntegrationSettings &settings, std::string_view message)
{
    constexpr std::size_t bytesOfSms = 1'600;
    return settings.isSet("phone_number") ? truncateToBytes(message, bytesOfSms) : std::string(message);
}

/// SNS rejects the message if an attribute is empty or repeated, or has a name with other characters or a reserved prefix. Its own
/// attributes, such as `AWS.SNS.SMS.SenderID`, have that prefix.
void addSnsAttributes(SettingPairs &form, const SettingPairs &attributes)
{
    constexpr qsizetype maxNameLength = 256;
    static const QRegularExpression refused(uR"([^\w.-]|^\.|\.$|\.(?=\.)|^(?!AWS\.(SNS|MM)\.)(?i:aws|amazon)\K\.)"_s);
    std::set<std::string> names;
    for (const auto &[written, value] : attributes) {
        const std::string name = fromUtf8(written).left(maxNameLength).replace(refused, u"_"_s).toStdString();
        if (name.empty() || value.empty() || !names.insert(name).second)
            continue;
        const std::string entry = "MessageAttributes.entry." + std::to_string(names.size());
        form.insert(form.end(), {{entry + ".Name", name}, {entry + ".Value.DataType", "String"}, {entry + ".Value.StringValue", value}});
    }
}

SettingPairs snsForm(const OutgoingNotification &message)
{
    constexpr qsizetype maxSubjectLength = 99;
    static const QRegularExpression controls(uR"([\p{Cc}\p{Zl}\p{Zp}]+)"_s);
    const std::string text = truncatedForSns(message.settings, message.text());
    SettingPairs form{{"Action", "Publish"}, {"Version", "2010-03-31"}, {"Message", text}};
    form.emplace_back("Subject", truncateToLength(fromUtf8(message.title()).replace(controls, u" "_s).toStdString(), maxSubjectLength));
    for (const auto &[field, setting] :
         SettingPairs{{"TopicArn", "topic_arn"}, {"TargetArn", "target_arn"}, {"PhoneNumber", "phone_number"}}) {
        if (!message.rendered(setting).empty())
            form.emplace_back(field, message.rendered(setting));
    }
    // With the incident's key as the second, SNS would drop a resolved notification within five minutes.
    if (message.rendered("topic_arn").ends_with(".fifo"))
        form.insert(form.end(), {{"MessageGroupId", message.incidentKey()}, {"MessageDeduplicationId", message.claim.idempotencyKey}});
    SettingPairs attributes = message.renderedPairs("attributes");
    attributes.emplace_back("truncated", text == message.text() ? "" : "true");
    addSnsAttributes(form, attributes);
    return form;
}

ServiceRequests snsRequests(const OutgoingNotification &message)
{
    const IntegrationSettings &settings = message.settings;
    const std::string region = snsRegion(settings);
    const std::string standardUrl = "https://sns." + region + (region.starts_with("cn-") ? ".amazonaws.com.cn/" : ".amazonaws.com/");
    const std::string url = settings.text("api_url");
    EgressRequest request = formPost(url.empty() ? standardUrl : isHttpUrl(url) ? url : "https://" + url, snsForm(message));
    const auto key = [&](std::string_view name) { return Secret(QByteArray::fromStdString(settings.text(name))); };
    request.aws = std::make_shared<AwsCredentials>(AwsCredentials{region,
                                                                  "sns",
                                                                  key("sigv4.access_key"),
                                                                  key("sigv4.secret_key"),
                                                                  {},
                                                                  settings.text("sigv4.role_arn"),
                                                                  settings.text("sigv4.external_id"),
                                                                  message.claim.orgId.value});
    return {std::move(request)};
}

void readSnsResponse(const ServiceResponse &result, SendOutcome &outcome)
{
    const auto element = [xml = fromUtf8(result.body)](const QString &name) {
        return xml.section(u'<' + name + u'>', 1).section(u'<', 0, 0);
    };
    requireConfirmation(outcome, !element(u"MessageId"_s).isEmpty());
    const QString code = element(u"Code"_s);
    if (result.status < 500 && isTemporaryAwsError(result.whole)) // after a server's error, the message may have been published
        outcome.report.result = DeliveryResult::NotDelivered;
    if (!code.isEmpty())
        outcome.report.reason = responseExcerpt(result.message, code.toStdString() + ": " + element(u"Message"_s).toStdString());
}

} // namespace

IntegrationType snsIntegration()
{
    return {
        .type = "sns",
        .name = "AWS SNS",
        .description = sendsTo("AWS SNS"),
        .options = snsOptions(),
        // The names of the Terraform provider.
        .aliases = {{"topic", "topic_arn"},
                    {"assumeRoleARN", "sigv4.role_arn"},
                    {"accessKey", "sigv4.access_key"},
                    {"secretKey", "sigv4.secret_key"},
                    {"body", "message"}},
        .acceptsImportedNames = true,
        .toleratedSettings = {"authProvider", "sigv4.external_id"},
        .hasSecretInBody = true, // in effect: the signature is valid for one host
        .problem = snsProblem,
        .warning = snsWarning,
        .titleOption = "subject",
        .messageOption = "message",
        .isTooLong = [](const IntegrationSettings &settings, std::string_view text) { return truncatedForSns(settings, text) != text; },
        .hasIncidents = true,
        .requests = snsRequests,
        .readResponse = readSnsResponse,
        .import = {{"sns"}, {{"api_url"}, {"subject"}, {"message"}}},
        .terraformNames = {{"topic_arn", "topic"},
                           {"message", "body"},
                           {"sigv4.access_key", "access_key"},
                           {"sigv4.secret_key", "secret_key"},
                           {"sigv4.role_arn", "assume_role_arn"},
                           {"target_arn", ""},
                           {"phone_number", ""},
                           {"attributes", ""},
                           {"api_url", ""}},
        .terraformRequires = "topic",
    };
}

} // namespace mdash
