#include "pages/alerting/routing/routingparts.h"

#include "api/alerting/policytreelabel.h"
#include "base/duration.h"
#include "base/utf8.h"

#include <QCoreApplication>
#include <QMap>
#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct RoutingTexts
{
    Q_DECLARE_TR_FUNCTIONS(Routing)
};

constexpr std::string_view routingConfigKey = "alertmanager_config", templateFilesKey = "template_files";
constexpr std::string_view muteTimingListsOfPolicy[] = {"mute_time_intervals", "active_time_intervals"};

std::string_view listKeyOf(RoutingKind kind)
{
    return kind == RoutingKind::ContactPoint ? "receivers" : "mute_time_intervals";
}

void renameInPolicy(JsonTree &policy, RoutingKind kind, const JsonTree &previous, const JsonTree &name)
{
    if (kind == RoutingKind::ContactPoint && policy["receiver"] == previous)
        policy.set("receiver", name);
    for (const std::string_view key : muteTimingListsOfPolicy) {
        if (kind == RoutingKind::MuteTiming && policy.has(key))
            std::ranges::replace(policy.at(key).writableElements(), previous, name);
    }
    if (policy.has("routes")) {
        for (JsonTree &child : policy.at("routes").writableElements())
            renameInPolicy(child, kind, previous, name);
    }
}

void renameInFallbacks(JsonTree &points, const JsonTree &previous, const JsonTree &name)
{
    for (JsonTree &point : points.writableElements()) {
        for (JsonTree &integration : point.at(integrationsKey).writableElements()) {
            if (integration["settings"]["fallbackTo"] == previous)
                integration.at("settings").set("fallbackTo", name);
        }
    }
}

/// Collects each value by its path, normalised the way the server returns it.
void collectValues(QMap<QString, QString> &values, const QString &path, const JsonTree &value)
{
    const auto below = [&path](const QString &name) { return path.isEmpty() ? name : path + u'.' + name; };
    for (const auto &[key, member] : value.members()) {
        if (key == "secureFields" || key == "secureSettings") {
            for (const auto &[secret, exists] : member.members()) {
                if (exists.truthy())
                    values.insert(below(fromUtf8(secret)), u"•••"_s);
            }
        } else if (key == "object_matchers") {
            values.insert(below(u"matchers"_s), policyTitle(value, false));
        } else if (key == "group_wait" || key == "group_interval" || key == "repeat_interval") {
            values.insert(below(fromUtf8(key)), fromUtf8(parseDuration(member.text()).map(formatDuration).value_or(member.json())));
        } else if (key != "name" || !value.has("uid")) { // an integration repeats the name of its contact point
            collectValues(values, below(key == integrationsKey ? u"integrations"_s : fromUtf8(key)), member);
        }
    }
    for (int position = 0; const JsonTree &element : value.elements()) {
        const QString here = u"%1[%2]"_s.arg(path, QString::number(position++));
        if (element.isObject() && element.members().empty())
            values.insert(here, u"{}"_s);
        collectValues(values, here, element);
    }
    if (!value.isObject() && !value.isArray() && !value.isNull())
        values.insert(path, routingText(value));
}

void collectPolicies(QStringList &users, const JsonTree &policy, RoutingKind kind, const QString &name, bool isRoot)
{
    const auto lists = [&](std::string_view key) { return routingTexts(policy[key]).contains(name); };
    if (kind == RoutingKind::MuteTiming ? std::ranges::any_of(muteTimingListsOfPolicy, lists) : routingText(policy["receiver"]) == name)
        users.append(isRoot ? RoutingTexts::tr("the default policy") : RoutingTexts::tr("the policy %1").arg(policyTitle(policy, false)));
    for (const JsonTree &child : policy["routes"].elements())
        collectPolicies(users, child, kind, name, false);
}

QStringList namesAfterAction(const QString &action, const QString &text)
{
    QStringList names;
    for (const QRegularExpressionMatch &found : QRegularExpression(uR"(\{\{-?\s*%1\s+["`]([^"`]+))"_s.arg(action)).globalMatch(text))
        names.append(found.captured(1));
    return names;
}

QStringList templateUsers(const JsonTree &document, const QString &name)
{
    const QStringList defined = namesAfterAction(u"define"_s, routingText(document[templateFilesKey][name.toStdString()])) << name;
    const auto calls = [&defined](const QString &text) {
        return std::ranges::any_of(namesAfterAction(u"template"_s, text),
                                   [&defined](const QString &each) { return defined.contains(each); });
    };
    QStringList users;
    for (const JsonTree &point : document[routingConfigKey]["receivers"].elements()) {
        QMap<QString, QString> values;
        collectValues(values, {}, point);
        if (std::ranges::any_of(values, calls))
            users.append(RoutingTexts::tr("the contact point %1").arg(routingNameOf(point)));
    }
    for (const auto &[other, text] : document[templateFilesKey].members()) {
        if (fromUtf8(other) != name && calls(routingText(text)))
            users.append(RoutingTexts::tr("the template %1").arg(fromUtf8(other)));
    }
    return users;
}

} // namespace

QString routingText(const JsonTree &value)
{
    return value.isNull() || value.isString() ? fromUtf8(value.text()) : fromUtf8(value.json());
}

QStringList routingTexts(const JsonTree &array)
{
    QStringList texts;
    std::ranges::transform(array.elements(), std::back_inserter(texts), routingText);
    return texts;
}

JsonTree routingArray(const QStringList &texts)
{
    JsonTree array = JsonTree::array();
    for (const QString &text : texts)
        array.append(text.toStdString());
    return array;
}

void setOrSkip(JsonTree &object, std::string_view key, JsonTree value)
{
    if (!value.truthy() || value == JsonTree::array() || value == JsonTree::object())
        object.remove(key);
    else
        object.set(key, std::move(value));
}

QString routingNameOf(const JsonTree &part)
{
    return routingText(part["name"]);
}

QStringList routingNames(const JsonTree &document, RoutingKind kind)
{
    QStringList names;
    if (kind == RoutingKind::Template) {
        for (const auto &[name, text] : document[templateFilesKey].members())
            names.append(fromUtf8(name));
    } else {
        std::ranges::transform(document[routingConfigKey][listKeyOf(kind)].elements(), std::back_inserter(names), routingNameOf);
    }
    names.sort(Qt::CaseInsensitive);
    return names;
}

JsonTree routingPart(const JsonTree &document, RoutingKind kind, const QString &name)
{
    if (kind == RoutingKind::Policies)
        return document[routingConfigKey]["route"];
    if (kind == RoutingKind::Template) {
        const std::string key = name.toStdString();
        JsonTree part = JsonTree::object({{"name", key}, {"template", document[templateFilesKey][key]}});
        setOrSkip(part, "provenance", document["template_file_provenances"][key]);
        return document[templateFilesKey].has(key) ? part : JsonTree();
    }
    const JsonTree::Array &all = document[routingConfigKey][listKeyOf(kind)].elements();
    const auto found = std::ranges::find(all, name, routingNameOf);
    return found == all.end() ? JsonTree() : *found;
}

void applyRoutingChange(JsonTree &document, const RoutingChange &change)
{
    const JsonTree &previous = change.before["name"], &name = change.after["name"];
    if (change.kind == RoutingKind::Policies) {
        document.at(routingConfigKey).set("route", change.after);
        return;
    }
    if (change.kind == RoutingKind::Template) {
        if (previous != name)
            document.at(templateFilesKey).remove(previous.text());
        if (!change.after.isNull())
            document.at(templateFilesKey).set(name.text(), change.after["template"]);
        return;
    }
    JsonTree &config = document.at(routingConfigKey);
    JsonTree::Array &all = config.at(listKeyOf(change.kind)).writableElements();
    const auto found = std::ranges::find(all, routingText(previous), routingNameOf);
    if (found == all.end()) {
        if (!change.after.isNull())
            all.push_back(change.after);
    } else if (change.after.isNull()) {
        all.erase(found);
    } else {
        *found = change.after;
        if (change.kind == RoutingKind::MuteTiming && previous != name)
            found->set("renamedFrom", previous);
        renameInPolicy(config.at("route"), change.kind, previous, name);
        if (change.kind == RoutingKind::ContactPoint)
            renameInFallbacks(config.at("receivers"), previous, name);
    }
}

QStringList routingDiffs(const JsonTree &before, const JsonTree &after)
{
    constexpr qsizetype maxLength = 80;
    QMap<QString, QString> one, other;
    collectValues(one, {}, before);
    collectValues(other, {}, after);
    QMap<QString, QString> paths = one;
    paths.insert(other);
    QStringList diffs;
    for (auto path = paths.keyBegin(); path != paths.keyEnd(); ++path) {
        const QString was = one.value(*path, u"–"_s), is = other.value(*path, u"–"_s);
        const qsizetype alike = std::ranges::mismatch(was, is).in1 - was.begin();
        const auto excerpt = [alike](const QString &text) { // for a long text, the part that differs
            return (alike < maxLength / 2 ? text : u'…' + text.mid(alike - maxLength / 4)).left(maxLength).simplified();
        };
        if (was != is)
            diffs.append(u"%1: %2 → %3"_s.arg(*path, excerpt(was), excerpt(is)));
    }
    return diffs;
}

bool bringsSecrets(const JsonTree &part)
{
    return std::ranges::any_of(part[integrationsKey].elements(),
                               [](const JsonTree &each) { return !each["secureSettings"].members().empty(); });
}

QString routingReadOnlyReason(const JsonTree &part)
{
    std::string_view provenance = part["provenance"].text();
    for (const JsonTree &integration : part[integrationsKey].elements())
        provenance = integration["provenance"].text(provenance);
    if (provenance.empty())
        return {};
    return provenance == "file" ? RoutingTexts::tr("This is provisioned from a file, so it is read-only here. Change it in the file.")
                                : RoutingTexts::tr("This is provisioned through the API, so it is read-only here.");
}

QString policyTitle(const std::vector<QStringList> &matchers, bool isRoot)
{
    if (matchers.size() == 1 && matchers.front().value(0) == QLatin1StringView(namedTreeLabel))
        return RoutingTexts::tr("Policy tree %1").arg(matchers.front().value(2));
    QStringList texts;
    for (const QStringList &matcher : matchers)
        texts.append(matcher.join(u' '));
    texts.sort();
    return isRoot ? RoutingTexts::tr("Default policy") : texts.isEmpty() ? RoutingTexts::tr("Every alert") : texts.join(u", "_s);
}

QString policyTitle(const JsonTree &policy, bool isRoot)
{
    std::vector<QStringList> matchers;
    std::ranges::transform(policy["object_matchers"].elements(), std::back_inserter(matchers), routingTexts);
    return policyTitle(matchers, isRoot);
}

std::optional<QString> treeNameOf(const JsonTree &policy)
{
    const JsonTree::Array &matchers = policy["object_matchers"].elements();
    const QStringList parts = matchers.size() == 1 ? routingTexts(matchers.front()) : QStringList();
    return parts.value(0) == QLatin1StringView(namedTreeLabel) ? std::optional(parts.value(2)) : std::nullopt;
}

void setTreeName(JsonTree &policy, const QString &name)
{
    JsonTree matchers = JsonTree::array();
    matchers.append(routingArray({QLatin1StringView(namedTreeLabel), u"="_s, name}));
    policy.set("object_matchers", matchers);
}

QStringList routingUsers(const JsonTree &document, RoutingKind kind, const QString &name)
{
    if (kind == RoutingKind::Template)
        return templateUsers(document, name);
    QStringList users;
    collectPolicies(users, document[routingConfigKey]["route"], kind, name, true);
    const auto fallsBack = [&name](const JsonTree &each) { return routingText(each["settings"]["fallbackTo"]) == name; };
    for (const JsonTree &point : document[routingConfigKey]["receivers"].elements()) {
        if (kind == RoutingKind::ContactPoint && std::ranges::any_of(point[integrationsKey].elements(), fallsBack))
            users.append(RoutingTexts::tr("the contact point %1").arg(routingNameOf(point)));
    }
    return users;
}

} // namespace mdash::console
