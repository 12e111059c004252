#include "features/alerting/routing/policyjson.h"

#include "api/codec/bodyreader.h"
#include "api/codec/jsonmembers.h"
#include "base/commontexts.h"
#include "base/duration.h"
#include "base/prometheusduration.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/alerting/routing/matchertext.h"
#include "features/alerting/routing/waits.h"
#include "platform/config/spelling.h"

#include <algorithm>
#include <tuple>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using Operator = LabelMatcher::Operator;

void writeMatcher(JsonWriter &json, const LabelMatcher &matcher)
{
    json.beginArray().value(matcher.label).value(textOf(matcher.op)).value(matcher.value).endArray();
}

/// Writes the fields of @p policy into an open object.
void writePolicyFields(JsonWriter &json, const NotificationPolicy &policy, bool isStored)
{
    writeText(json, "receiver", policy.receiver.toStdString());
    writeSome(json, "group_by", policy.groupBy, writeValue<std::string>);
    writeSome(json, "object_matchers", policy.matchers, writeMatcher);
    writeFlag(json, "continue", policy.continues);
    writeSome(json, "mute_time_intervals", policy.muteTimings, writeValue<std::string>);
    writeSome(json, "active_time_intervals", policy.activeTimings, writeValue<std::string>);
    writeSome(json, "routes", policy.routes, [isStored](JsonWriter &writer, const NotificationPolicy &child) {
        writePolicyFields(writer.beginObject(), child, isStored);
        writer.endObject();
    });
    for (const auto &[name, duration] : {std::pair("group_wait", policy.groupWait), std::pair("group_interval", policy.groupInterval),
                                         std::pair("repeat_interval", policy.repeatInterval)}) {
        if (duration)
            json.member(name, isStored ? formatDuration(*duration) : formatPrometheusDuration(*duration));
    }
}

/// Reads all historical matcher formats. The first error is recorded in the body.
class MatchersReader
{
public:
    MatchersReader(BodyReader &body, ReadFrom source) : m_body(body), m_source(source) {}

    std::vector<LabelMatcher> matchers;

    void readTexts(std::string_view name)
    {
        for (const QString &text : m_body.texts(name))
            add(name, parseMatchers(text.toStdString(), m_source));
    }
    void readMap(std::string_view name, Operator op)
    {
        for (const JsonMember &each : m_body.object(name).members()) {
            if (const auto value = each.value.isNull() ? QString() : asText(each.value))
                add(name, createMatcher(std::string(each.key), op, value->toStdString()));
            else
                m_body.note(std::string(name) + '.' + std::string(each.key),
                            userText("validation.notString", u"expected a string, got %1"_s, shownValue({}, each.value)));
        }
    }
    void readTriples(std::string_view name)
    {
        for (const JsonValue &each : m_body.elements(name)) {
            const auto parts = each.elements();
            const bool isTriple = parts.size() == 3 && parts[0].isString() && asText(parts[2]);
            const auto op = isTriple ? matcherOperatorOf(parts[1].string()) : std::nullopt;
            if (!op)
                m_body.note(name, userText("routing.invalidObjectMatcher",
                                           u"expected [label, operator, value] with one of = != =~ !~, got %1"_s, each.json()));
            else
                add(name, createMatcher(std::string(parts[0].string()), *op, valueOfTriple(*asText(parts[2]))));
        }
    }

private:
    /// Grafana drops the quotes around a value.
    [[nodiscard]] std::string valueOfTriple(const QString &text) const
    {
        const bool isQuoted = m_source == ReadFrom::Input && text.size() > 1 && text.startsWith(u'"') && text.endsWith(u'"');
        return (isQuoted ? text.sliced(1, text.size() - 2) : text).toStdString();
    }
    void add(std::string_view name, const Result<std::vector<LabelMatcher>> &found)
    {
        if (found)
            matchers.insert(matchers.end(), found->begin(), found->end());
        else
            m_body.note(name, found.error().detail);
    }
    void add(std::string_view name, const LabelMatcher &matcher)
    {
        add(name, (m_source == ReadFrom::Input ? checkMatcher(matcher) : Result<void>()).map([&] { return std::vector{matcher}; }));
    }

    BodyReader &m_body;
    const ReadFrom m_source;
};

std::vector<std::string> readTexts(BodyReader &body, std::string_view name)
{
    std::vector<std::string> all;
    for (const QString &text : body.texts(name))
        all.push_back(text.toStdString());
    return all;
}

/// A minimum of 0 accepts any duration.
std::optional<Millis> readPolicyDuration(BodyReader &body, std::string_view name, Millis minimum, ReadFrom source)
{
    const QString text = body.text(name);
    if (text.isEmpty())
        return std::nullopt;
    if (const UserText problem = problemWithMonths(text); !problem.isEmpty() && source == ReadFrom::Input)
        body.note(name, problem);
    const auto duration = parseDuration(text.toStdString());
    if (!duration || *duration < minimum || !body.value(name).isString()) // a bare number has no unit
        body.refuse(name, minimum > Millis(0) ? userText("expected.positiveDuration", u"a duration above 0, such as 5m"_s)
                                              : userText("expected.duration30s", u"a duration such as 30s"_s));
    return duration ? std::optional(*duration) : std::nullopt;
}

/// An unknown key is refused if it may have been meant to narrow the policy, or to hold its children.
void refuseLostPolicyKeys(BodyReader &body, const JsonValue &route, bool isRoot, bool hasMatchers)
{
    static const QStringList known = fromUtf8(policyKeys).split(u' '), ignored{u"id"_s, u"name"_s};
    for (const JsonMember &member : route.members()) {
        const QString key = fromUtf8(member.key);
        const bool isEmpty = member.value.isNull() || ((member.value.isArray() || member.value.isObject()) && member.value.size() == 0);
        if (isEmpty || known.contains(key, Qt::CaseInsensitive) || ignored.contains(key))
            continue;
        const QString nearest = nearestName(key, known);
        const bool matchesEverything = !isRoot && !hasMatchers;
        if (!matchesEverything && (isRoot || !key.contains("match"_L1, Qt::CaseInsensitive)) &&
            (nearest != "routes"_L1 || !member.value.isArray()))
            continue;
        const UserText problem =
            matchesEverything ? userText("provisioning.matchesEverything", u"this key has no effect, so the policy matches every alert"_s)
                              : userText("yaml.unknownKey", u"this key is unknown and has no effect"_s);
        body.note(member.key, nearest.isEmpty() ? problem : userText("yaml.didYouMean", u"%1; did you mean %2?"_s, problem, nearest));
    }
}

Result<NotificationPolicy> readPolicyTree(const JsonValue &route, const QString &place, ReadFrom source, bool isRoot = true)
{
    BodyReader body(route, place, BodyReader::Types::Converted);
    NotificationPolicy policy;
    policy.receiver = body.text("receiver");
    policy.groupBy = readTexts(body, "group_by");
    policy.continues = body.boolean("continue");
    policy.groupWait = readPolicyDuration(body, "group_wait", Millis(0), source);
    policy.groupInterval = readPolicyDuration(body, "group_interval", Millis(1), source);
    policy.repeatInterval = readPolicyDuration(body, "repeat_interval", Millis(1), source);
    policy.muteTimings = readTexts(body, "mute_time_intervals");
    policy.activeTimings = readTexts(body, "active_time_intervals");
    MatchersReader reader(body, source);
    reader.readTriples("object_matchers");
    reader.readTexts("matchers");
    reader.readMap("match", Operator::Equal);
    reader.readMap("match_re", Operator::Matches);
    policy.matchers = std::move(reader.matchers);
    std::ranges::sort(policy.matchers, {}, [](const LabelMatcher &each) { return std::tie(each.label, each.op, each.value); });
    const auto children = body.elements("routes");
    if (source == ReadFrom::Input)
        refuseLostPolicyKeys(body, route, isRoot, !policy.matchers.empty());
    if (!body.problem().isEmpty())
        return fail(ErrorCode::InvalidInput, userText("routing.invalidObject", u"invalid object specification: %1"_s, body.problem()));
    for (std::size_t i = 0; i < children.size(); ++i) {
        auto child =
            TRY(readPolicyTree(children[i], u"%1routes[%2]"_s.arg(place.isEmpty() ? QString() : place + u'.').arg(i), source, false));
        policy.routes.push_back(std::move(child));
    }
    return policy;
}

} // namespace

void writePolicy(JsonWriter &json, const NotificationPolicy &policy, const QString &provenance)
{
    writePolicyFields(json.beginObject(), policy, false);
    writeText(json, "provenance", provenance.toStdString());
    json.endObject();
}

void writeStoredPolicy(JsonWriter &json, const NotificationPolicy &policy)
{
    writePolicyFields(json.beginObject(), policy, true);
    json.endObject();
}

Result<NotificationPolicy> readPolicy(const JsonValue &route, const QString &place)
{
    return readPolicyTree(route, place, ReadFrom::Input);
}

Result<NotificationPolicy> readStoredPolicy(const JsonValue &route)
{
    return readPolicyTree(route, {}, ReadFrom::Storage);
}

UserTextList policyWarnings(const NotificationPolicy &policy)
{
    UserTextList warnings = matcherWarnings(policy.matchers);
    for (const NotificationPolicy &child : policy.routes)
        warnings += policyWarnings(child);
    return withoutDuplicates(warnings);
}

Result<InhibitRule> readInhibitRule(const JsonValue &rule, const QString &place, ReadFrom source)
{
    BodyReader body(rule, place, BodyReader::Types::Converted);
    const auto readSide = [&](const std::string &side) {
        MatchersReader reader(body, source);
        reader.readTexts(side + "_matchers");
        reader.readMap(side + "_match", Operator::Equal);
        reader.readMap(side + "_match_re", Operator::Matches);
        return std::move(reader.matchers);
    };
    InhibitRule read{readSide("source"), readSide("target"), readTexts(body, "equal")};
    if (!body.problem().isEmpty())
        return fail(ErrorCode::InvalidInput, userText("routing.invalidObject", u"invalid object specification: %1"_s, body.problem()));
    return read;
}

Result<std::vector<InhibitRule>> readInhibitRules(const JsonValue &array)
{
    if (!array.isArray() && !array.isNull())
        return fail(ErrorCode::InvalidInput,
                    withLabel(u"inhibit_rules"_s, userText("validation.notList", u"expected a list, got %1"_s, shownValue({}, array))));
    std::vector<InhibitRule> rules;
    for (const JsonValue &each : array.elements()) {
        auto rule = TRY(readInhibitRule(each, u"inhibit_rules[%1]"_s.arg(rules.size()), ReadFrom::Input));
        rules.push_back(std::move(rule));
    }
    return rules;
}

} // namespace mdash
