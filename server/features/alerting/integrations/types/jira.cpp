#include "api/codec/jsonmembers.h"
#include "base/duration.h"
#include "features/alerting/integrations/typesupport.h"

#include <QDateTime>
#include <QRegularExpression>
#include <QUrl>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

std::vector<IntegrationOption> jiraOptions()
{
    using enum IntegrationOption::Kind;
    return {
        requiredOption(
            {"api_url", Url, userText("integrationOptions.apiUrl", u"API URL"_s), "", u"https://example.atlassian.net/rest/api/3"_s}),
        secretOption({"user", Text, userText("integrationOptions.user", u"User"_s)}),
        secretOption({"password", Text, userText("integrationOptions.jiraPassword", u"Password or API token"_s)}),
        secretOption({"api_token", Text, userText("integrationOptions.personalToken", u"Personal access token"_s)}),
        requiredOption({"project", Template, userText("integrationOptions.project", u"Project key"_s)}),
        requiredOption({"issue_type", Template, userText("integrationOptions.issueType", u"Issue type"_s)}),
        {"summary", Template, userText("integrationOptions.summary", u"Summary"_s), R"({{ template "jira.default.summary" . }})"},
        {"description", LongTemplate, userText("integrationOptions.description", u"Description"_s),
         R"({{ template "jira.default.description" . }})"},
        omissibleOption(
            {"priority", Template, userText("integrationOptions.priority", u"Priority"_s), R"({{ template "jira.default.priority" . }})"}),
        {"labels", TemplateJson, userText("integrationOptions.labels", u"Labels"_s), "",
         userText("integrationOptions.jsonExample", u"JSON with templates, for example %1"_s,
                  uR"(["alert", "{{ .CommonLabels.team }}"])"_s)},
        {"fields", TemplateJson, userText("integrationOptions.fields", u"Fields"_s), "",
         userText("integrationOptions.jsonExample", u"JSON with templates, for example %1"_s,
                  uR"({"components": [{"name": "Database"}]})"_s)},
        {"typed_fields", Switch, userText("integrationOptions.typedFields", u"Read each rendered field as JSON if possible"_s)},
        {"resolve_transition", Text, userText("integrationOptions.resolveTransition", u"Transition when resolved"_s)},
        {"reopen_transition", Text, userText("integrationOptions.reopenTransition", u"Transition to reopen"_s)},
        {"reopen_duration", Duration, userText("integrationOptions.reopenWithin", u"Reopen only within"_s)},
        {"wont_fix_resolution", Text, userText("integrationOptions.wontFix", u"Never reopen with the resolution"_s)},
        {"update_summary", Switch, userText("integrationOptions.updateSummary", u"Update the summary"_s), "true"},
        {"update_description", Switch, userText("integrationOptions.updateDescription", u"Update the description"_s), "true"},
        {"dedup_key_field", Number, userText("integrationOptions.keyField", u"Custom field for the incident key"_s)},
        {"api_type", Choice, userText("integrationOptions.edition", u"Edition"_s), "auto", {}, "auto cloud datacenter"},
        matchReOption(),
    };
}

UserText jiraProblem(const IntegrationSettings &settings)
{
    return settings.isPresent("api_token") || settings.isPresent("tlsConfig.clientKey") ? UserText()
                                                                                        : firstMissing(settings, {"user", "password"});
}

Result<void> adaptJiraImport(ReceiverImport::Texts &settings)
{
    settings.insert(u"typed_fields"_s, u"true"_s);
    if (settings.contains(u"reopen_transition"_s)) // without a duration, Alertmanager never reopens, and Grafana always does
        settings.insert(u"reopen_duration"_s, settings.value(u"reopen_duration"_s, u"0s"_s));
    return {};
}

bool isJiraV3(const IntegrationSettings &settings)
{
    return urlWithPath(settings.text("api_url"), "").ends_with("/3/");
}

std::string jiraLabel(const OutgoingNotification &message)
{
    return "ALERT{" + message.incidentKey() + '}';
}

/// For how long after its resolution an issue is reopened for @p message.
Millis jiraReopenTime(const OutgoingNotification &message)
{
    if (!message.isFiring() || !message.settings.isSet("reopen_transition"))
        return {};
    return message.settings.isSet("reopen_duration") ? parseDuration(message.settings.text("reopen_duration")).value_or(Millis())
                                                     : Millis::max();
}

std::string jiraQuery(const OutgoingNotification &message)
{
    const auto quoted = [](std::string_view text) {
        std::string literal;
        JsonWriter(literal).value(text);
        return literal;
    };
    std::string query, key = "labels=" + quoted(jiraLabel(message));
    if (const qint64 field = message.settings.number("dedup_key_field"); field > 0)
        key = '(' + key + " or cf[" + std::to_string(field) + "] ~ " + quoted(message.incidentKey()) + ')';
    if (message.settings.isSet("wont_fix_resolution"))
        query = "(resolution is EMPTY or resolution != " + quoted(message.settings.text("wont_fix_resolution")) + ") and ";
    if (const qint64 minutes = jiraReopenTime(message) / std::chrono::minutes(1); minutes == 0)
        query += "statusCategory != Done and ";
    else if (jiraReopenTime(message) != Millis::max())
        query += "(resolutiondate is EMPTY OR resolutiondate >= -" + std::to_string(minutes) + "m) and ";
    return query + "project=" + quoted(message.rendered("project")) + " and " + key + " order by status ASC,resolutiondate DESC";
}

/// Version 3 of the API needs an Atlassian document.
void writeJiraDescription(JsonWriter &json, const OutgoingNotification &message)
{
    constexpr std::size_t bytesInDocument = 32'600;
    const std::string_view text = message.text(), withoutNotes = message.notes().empty() ? text : text.substr(text.find("\n\n") + 1);
    if (!isJiraV3(message.settings)) {
        json.value(message.truncatedText());
    } else if (const auto document = JsonDocument::parse(withoutNotes); document && document->root().isObject()) {
        json.raw(document->root().json());
    } else {
        json.beginObject().member("version", 1).member("type", "doc").key("content").beginArray().beginObject().member("type", "paragraph");
        json.key("content").beginArray().beginObject().member("type", "text").member("text", truncateToBytes(text, bytesInDocument));
        json.endObject().endArray().endObject().endArray().endObject();
    }
}

/// Alertmanager reads each rendered string as YAML. This covers JSON, also with the last comma that a `range` leaves.
std::string typedJiraField(const JsonValue &value)
{
    static const QRegularExpression lastComma(uR"(,\s*(?=[\]}]\s*$))"_s);
    if (const auto inner = JsonDocument::parse(value.text().remove(lastComma).toStdString()))
        return inner->root().json();
    if (value.size() == 0)
        return value.json();
    std::string text;
    JsonWriter json(text);
    value.isArray() ? json.beginArray() : json.beginObject();
    for (const JsonValue &element : value.elements())
        json.raw(typedJiraField(element));
    for (const auto &[name, member] : value.members())
        json.rawMember(name, typedJiraField(member));
    value.isArray() ? json.endArray() : json.endObject();
    return text;
}

/// Forms and Terraform can store only strings, so a string that is written as JSON is sent as that.
SettingPairs jiraCustomFields(const OutgoingNotification &message)
{
    SettingPairs fields;
    const auto configured = message.settings.structure("fields");
    for (const auto &[name, value] : message.renderedJson("fields").members()) {
        const auto inner = JsonDocument::parse(value.string());
        const bool isJson = inner && (inner->root().size() > 0 || (configured && !hasTemplate(configured->root()[name].string())));
        if (name != "labels" && (name != "priority" || !value.isNull())) // the labels identify the issue
            fields.emplace_back(name, message.settings.isOn("typed_fields") ? typedJiraField(value)
                                      : isJson                              ? inner->root().json()
                                                                            : value.json());
    }
    return fields;
}

std::string jiraIssueBody(const OutgoingNotification &message, bool isNew)
{
    constexpr qsizetype maxNameLength = 255;
    std::string fields;
    JsonWriter json(fields);
    json.beginObject().key("project").beginObject().member("key", message.rendered("project")).endObject();
    json.key("issuetype").beginObject().member("name", message.rendered("issue_type")).endObject();
    if (isNew || message.settings.isOn("update_summary"))
        json.member("summary", truncateToLength(fromUtf8(message.title()).simplified().toStdString(), maxNameLength));
    if (isNew || message.settings.isOn("update_description"))
        writeJiraDescription(json.key("description"), message);
    const JsonValue ownPriority = message.renderedJson("fields")["priority"];
    if (const std::string_view priority = message.rendered("priority"); !priority.empty() && !ownPriority.exists())
        json.key("priority").beginObject().member("name", priority).endObject();
    std::vector<std::string> labels;
    for (const JsonValue &label : message.renderedJson("labels").elements()) // Jira rejects a label with a space
        labels.push_back(
            truncateToLength(label.text(fromUtf8(label.json())).simplified().replace(u' ', u'_').toStdString(), maxNameLength));
    if (const qint64 field = message.settings.number("dedup_key_field"); field > 0)
        json.member("customfield_" + std::to_string(field), message.incidentKey());
    else
        labels.push_back(jiraLabel(message));
    std::erase(labels, "");
    std::ranges::sort(labels);
    writeSome(json, "labels", labels, writeValue<std::string>);
    json.endObject();
    SettingPairs custom = jiraCustomFields(message);
    std::erase_if(custom, [isNew](const auto &field) { return !isNew && field.first == "assignee"; }); // somebody may have picked it up
    return R"({"fields":)" + withMembersOfObject(fields, custom) + '}';
}

/// The steps of one attempt: find the issue, create or update it, and change its status. The search index lags behind, so the receipt
/// holds the issue's key, and a search after an ambiguous attempt is repeated before an issue is created.
class JiraAttempt
{
public:
    explicit JiraAttempt(const OutgoingNotification &message) : m_message(message)
    {
        if (message.receipt.starts_with(receiptPrefix()))
            m_key = message.receipt.substr(receiptPrefix().size());
    }

    [[nodiscard]] EgressRequest firstRequest() const
    {
        return m_key.empty() ? search() : request("GET", issuePath() + "?fields=status,resolution,resolutiondate");
    }

    void readFirst(const ServiceResponse &result, SendOutcome &outcome)
    {
        if (isAnonymous(result, outcome))
            return;
        if (m_key.empty())
            return readSearch(result, outcome);
        const bool isFound = isAccepted(outcome) && result.json["fields"]["status"].isObject();
        if (isFound && (!isDone(result.json) || mayReopen(result.json["fields"])))
            return update(result.json, outcome);
        m_closedKey = isFound ? m_key : std::string();
        if (isAccepted(outcome) || outcome.report.result == DeliveryResult::Rejected)
            proceed(outcome, search(), &JiraAttempt::readSearch);
    }

private:
    /// Jira treats a request with an expired token as anonymous, and then finds no issue.
    static bool isAnonymous(const ServiceResponse &result, SendOutcome &outcome)
    {
        const QString reason = result.header("x-seraph-loginreason");
        if (!reason.contains("AUTHENTICATED_FAILED"_L1) && !reason.contains("AUTHENTICATION_DENIED"_L1))
            return false;
        outcome.report = {.result = DeliveryResult::Rejected,
                          .detail = userText("integrations.jiraSignInFailed",
                                             u"Jira did not accept the credentials (%1): the token may have expired"_s, reason.left(60))};
        return true;
    }

    static bool isDone(const JsonValue &issue) { return issue["fields"]["status"]["statusCategory"]["key"].string() == "done"; }
    [[nodiscard]] std::string issuePath() const { return "issue/" + asPathSegment(m_key); }

    /// The same key means another issue on another server.
    [[nodiscard]] std::string receiptPrefix() const
    {
        return labelsHashOf({{m_message.settings.text("api_url"), std::string(m_message.rendered("project"))}}) + ' ';
    }

    [[nodiscard]] bool mayReopen(const JsonValue &fields) const
    {
        const QDateTime resolved = QDateTime::fromString(fields["resolutiondate"].text(), Qt::ISODateWithMs);
        const Millis age = resolved.isValid() ? m_message.claim.claimedAt - fromEpochMillis(resolved.toMSecsSinceEpoch()) : Millis();
        const std::string_view resolution = fields["resolution"]["name"].string();
        return std::max(age, Millis()) < jiraReopenTime(m_message) &&
               (resolution.empty() || resolution != m_message.settings.text("wont_fix_resolution"));
    }

    [[nodiscard]] EgressRequest request(const std::string &method, std::string_view path, std::string body = {}) const
    {
        const IntegrationSettings &settings = m_message.settings;
        EgressRequest made = jsonPost(urlWithPath(settings.text("api_url"), path), std::move(body));
        made.method = method;
        made.isLookup = method == "GET";
        made.headers.emplace_back("Accept-Language", "en");
        if (settings.isSet("api_token"))
            made.headers.emplace_back("Authorization", std::string(settings.value("http_config.authorization.type").string("Bearer")) +
                                                           ' ' + settings.text("api_token"));
        made.basicUser = settings.text("user");
        made.basicPassword = settings.secret("password");
        return made;
    }

    [[nodiscard]] EgressRequest search() const
    {
        const IntegrationSettings &settings = m_message.settings;
        const bool looksLikeCloud = isJiraV3(settings) || QUrl(fromUtf8(settings.text("api_url"))).host().endsWith("atlassian.net"_L1);
        const bool isCloud = settings.text("api_type") == "auto" ? looksLikeCloud : settings.text("api_type") == "cloud";
        EgressRequest made = request("POST", isCloud ? "search/jql" : "search");
        made.url = QByteArray::fromStdString(made.url).replace("/api/2/search/jql", "/api/3/search/jql").toStdString();
        made.isLookup = true;
        JsonWriter(made.body)
            .beginObject()
            .member("jql", jiraQuery(m_message))
            .member("maxResults", 2)
            .rawMember("fields", R"(["status"])")
            .endObject();
        return made;
    }

    void proceed(SendOutcome &outcome, EgressRequest next, void (JiraAttempt::*read)(const ServiceResponse &, SendOutcome &)) const
    {
        outcome.followUp = nextRequest(m_message, std::move(next), std::bind_front(read, *this));
    }

    void readSearch(const ServiceResponse &result, SendOutcome &outcome)
    {
        constexpr int maxRepeatedSearches = 10;
        if (isAnonymous(result, outcome))
            return;
        requireConfirmation(outcome, result.json["issues"].isArray());
        if (!isAccepted(outcome))
            return;
        for (const JsonValue &issue : result.json["issues"].elements()) {
            if (issue["key"].string() != m_closedKey)
                return update(issue, outcome);
        }
        if (m_message.followsAmbiguousAttempt && m_repeatedSearches++ < maxRepeatedSearches) {
            proceed(outcome, search(), &JiraAttempt::readSearch);
            outcome.followUp->delay = std::chrono::seconds(3);
        } else if (m_message.isFiring()) {
            proceed(outcome, request("POST", "issue", jiraIssueBody(m_message, true)), &JiraAttempt::readCreated);
        } else {
            outcome.receipt = m_message.receipt;
            outcome.report.detail = userText("integrations.noOpenIssue", u"there is no open issue to resolve"_s);
        }
    }

    void readCreated(const ServiceResponse &result, SendOutcome &outcome)
    {
        m_key = result.json["key"].string();
        requireConfirmation(outcome, !m_key.empty());
        readWritten(result, outcome);
    }

    void update(const JsonValue &issue, SendOutcome &outcome)
    {
        m_key = issue["key"].string(m_key);
        if (isDone(issue) == m_message.isFiring())
            m_transition = m_message.settings.text(m_message.isFiring() ? "reopen_transition" : "resolve_transition");
        proceed(outcome, request("PUT", issuePath(), jiraIssueBody(m_message, false)), &JiraAttempt::readWritten);
    }

    void readWritten(const ServiceResponse &result, SendOutcome &outcome)
    {
        rejectErrorInSuccess(result, outcome);
        requireConfirmation(outcome, result.json["errorMessages"].size() == 0);
        if (result.status == 409) // another change of the issue was in progress
            outcome.report.result = DeliveryResult::NotDelivered;
        if (outcome.report.result == DeliveryResult::Rejected && !m_transition.empty()) // a workflow may forbid edits of closed issues
            m_note = userText("integrations.issueNotEdited", u"the status was changed, but not the text: %1"_s,
                              userText("integrations.receiverStatus", u"the receiver returned %1"_s, result.status));
        else if (!isAccepted(outcome))
            return;
        if (!m_note.isEmpty())
            outcome.report.detail = m_note;
        outcome.receipt = receiptPrefix() + m_key;
        if (!m_transition.empty())
            proceed(outcome, request("GET", issuePath() + "/transitions"), &JiraAttempt::readTransitions);
    }

    void readTransitions(const ServiceResponse &result, SendOutcome &outcome)
    {
        if (!isAccepted(outcome))
            return;
        const std::string wanted = std::exchange(m_transition, {});
        QStringList names;
        for (const JsonValue &each : result.json["transitions"].elements()) {
            if (each["name"].string() == wanted)
                return proceed(outcome, request("POST", issuePath() + "/transitions", R"({"transition":{"id":)" + each["id"].json() + "}}"),
                               &JiraAttempt::readWritten);
            names.append(each["name"].text());
        }
        outcome.report = {.result = DeliveryResult::Rejected,
                          .detail = userText("integrations.noTransition", u"the issue %1 has no transition \"%2\", only: %3"_s,
                                             responseExcerpt(m_message, m_key), wanted,
                                             responseExcerpt(m_message, names.join(u", "_s).toStdString()))};
    }

    const OutgoingNotification &m_message;
    std::string m_key;
    std::string m_closedKey; // the index may still list it as open
    std::string m_transition; // to apply after the update
    UserText m_note;
    int m_repeatedSearches = 0;
};

} // namespace

IntegrationType jiraIntegration()
{
    return {
        .type = "jira",
        .name = "Jira",
        .description = userText("integrationTypes.jira", u"Creates, updates and resolves issues in Jira"_s),
        .options = jiraOptions(),
        .acceptsImportedNames = true,
        .toleratedSettings = {"http_config.authorization.type"},
        .problem = jiraProblem,
        .titleOption = "summary",
        .messageOption = "description",
        .maxLength = 32'767,
        .mayRepeat = false,
        .hasIncidents = true,
        .earlierReceipt = always<EarlierReceipt::Always>,
        .requests = [](const OutgoingNotification &message) { return ServiceRequests{JiraAttempt(message).firstRequest()}; },
        .readResponse = [](const ServiceResponse &result, SendOutcome &outcome) { JiraAttempt(result.message).readFirst(result, outcome); },
        .import = {{"jira"},
                   {{"api_url"},
                    {"http_config.basic_auth.username", "user"},
                    {"http_config.basic_auth.password", "password"},
                    {"http_config.authorization.credentials", "api_token"},
                    {"http_config.bearer_token", "api_token"},
                    {"http_config.authorization.type"},
                    {"summary.template", "summary"},
                    {"summary.enable_update", "update_summary"},
                    {"description.template", "description"},
                    {"description.enable_update", "update_description"}},
                   true,
                   adaptJiraImport},
        .terraformNames = {{"update_summary", ""}, {"update_description", ""}, {"api_type", ""}, {"typed_fields", ""}},
    };
}

} // namespace mdash
