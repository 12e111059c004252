#include "features/alerting/import/notificationsmerge.h"

#include "api/codec/describedjson.h"
#include "base/commontexts.h"
#include "base/duration.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/alerting/import/inhibitionmerge.h"
#include "features/alerting/integrationtypes/integrationtypes.h"
#include "features/alerting/routing/integrationview.h"
#include "features/alerting/routing/notificationcheck.h"
#include "features/alerting/routing/policyroutes.h"
#include "features/alerting/routing/policytrees.h"
#include "features/alerting/routing/provenance.h"
#include "features/alerting/routing/templatewarnings.h"
#include "features/alerting/rules/rulesettings.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const UserText changedSinceImport = userText("import.modifiedSinceImport", u"it has been edited since it was imported"_s);
const UserText replacesEarlierTree = userText("import.replacesEarlierTree", u"replaces the policy tree of an earlier import"_s);

// Kind, name and content, for ImportOrigin.
QStringList importedObject(const MuteTiming &muteTiming)
{
    return {u"timing"_s, muteTiming.name, fromUtf8(muteTiming.intervals), muteTiming.provenance};
}

QStringList importedObject(const NotificationTemplate &text)
{
    return {u"template"_s, text.name, fromUtf8(text.text), text.provenance};
}

/// Without the setting that the import adds, which the file has no part in.
std::string settingsFromFile(const StoredIntegration &integration)
{
    const std::string added = std::string("\"") + incidentKeySetting + R"(":"alertmanager")";
    for (const std::string &start : {'{' + added + ',', '{' + added}) {
        if (integration.settings.starts_with(start))
            return '{' + integration.settings.substr(start.size());
    }
    return integration.settings;
}

QStringList importedObject(const StoredContactPoint &point)
{
    QStringList object{userText("import.contactPoint", u"contact point"_s), point.name};
    for (const StoredIntegration &each : point.integrations) {
        object << each.uid << fromUtf8(each.type) << fromUtf8(settingsFromFile(each)) << QString::number(each.sendResolved)
               << each.provenance;
        for (const auto &[name, encrypted] : each.secrets)
            object << fromUtf8(name) << QString::fromLatin1(encrypted.toBase64());
    }
    return object;
}

QStringList importedObject(NotificationPolicy tree)
{
    std::erase_if(tree.routes, [](const NotificationPolicy &each) { return !originOfBranch(each).isEmpty(); });
    return {u"tree"_s, originOfBranch(tree), fromUtf8(policyText(defaultTreeOf(tree)))};
}

bool comesFromFile(const auto &object)
{
    return object.provenance == provenanceOf(ChangedBy::File);
}

bool comesFromFile(const StoredContactPoint &point)
{
    return std::ranges::any_of(point.integrations, comesFromFile<StoredIntegration>);
}

bool isUntouchedDefault(const QStringList &object)
{
    const NotificationDocument standard = defaultNotifications();
    return object == importedObject(standard.policies) || object == importedObject(standard.contactPoints.at(0));
}

qint64 policiesInTree(const NotificationPolicy &policy)
{
    qint64 count = 1;
    for (const NotificationPolicy &each : policy.routes)
        count += policiesInTree(each);
    return count;
}

/// True for the export of an organisation that has itself imported routes or inhibition rules separately.
bool readsOriginLabel(const NotificationPolicy &tree, const std::vector<InhibitRule> &rules)
{
    const auto reads = [](const std::vector<LabelMatcher> &matchers) {
        return std::ranges::count(matchers, originLabel, &LabelMatcher::label) > 0;
    };
    return std::ranges::any_of(tree.routes, reads, &NotificationPolicy::matchers) ||
           std::ranges::any_of(rules, reads, &InhibitRule::target);
}

/// Whether notifications without a custom text use the template definition with this name.
bool affectsDefaultTemplates(const QString &name)
{
    return name == "default.title"_L1 || name == "default.message"_L1 || name == "__subject"_L1 || name.startsWith("__text_"_L1);
}

} // namespace

template<class Named>
bool NotificationsMerge::isOwned(const Named &present) const
{
    const QStringList object = importedObject(present);
    if (m_origin.wrote(object))
        return true;
    if (!isUntouchedDefault(object))
        return false;
    // The shadow run of an installation takes over the default contact point, so that it keeps the name that files and tools use. It may
    // replace the default policy only if that sends no notifications.
    const auto isSilent = [this](const StoredContactPoint &point) {
        return point.name == defaultContactPoint && (isUntouchedDefault(importedObject(point)) || m_origin.wrote(importedObject(point)));
    };
    return !m_origin.isShadow() || (m_origin.isInstallation() && std::ranges::any_of(m_document.contactPoints, isSilent));
}

/// The local name of the object that the files call @p name.
template<class Named>
QString NotificationsMerge::nameFor(const std::vector<Named> &present, const QString &name) const
{
    const auto known = std::ranges::find(present, name, &Named::name);
    const bool isUserManaged = known != present.end() && !isOwned(*known) && !m_origin.wrote(importedObject(*known).first(2)) &&
                               !(m_origin.isInstallation() && comesFromFile(*known));
    const QString other = name + m_origin.suffix();
    return isUserManaged || std::ranges::count(present, other, &Named::name) > 0 ? other : name;
}

/// Returns true if @p wanted exists afterwards.
template<class Named>
bool NotificationsMerge::put(std::vector<Named> &present, Named wanted, const ImportLocation &place)
{
    constexpr qsizetype maxNameLength = 170; // leaves room for a suffix
    const QString name = wanted.name;
    if (name.isEmpty() || name.size() > maxNameLength || name.contains(QChar(0)) || !m_put.insert(importedObject(wanted).first(2)).second) {
        m_all.skip(place, withLabel(u"name"_s, userText("import.invalidName",
                                                        u"expected a name of 1 to %1 characters that is unique in the files, got \"%2\""_s,
                                                        maxNameLength, name)));
        return false;
    }
    wanted.name = nameFor(present, name);
    const QStringList object = importedObject(wanted);
    if (wanted.name != name)
        m_all.record(place, userText("import.renamed", u"renamed to \"%1\", because its name is already in use"_s, wanted.name));
    const auto known = std::ranges::find(present, wanted.name, &Named::name);
    if (known == present.end()) {
        present.push_back(std::move(wanted));
    } else if (isOwned(*known) || importedObject(*known) == object) {
        if (importedObject(*known) != object && !isUntouchedDefault(importedObject(*known)))
            m_all.recordReplaced(place, wanted.name);
        *known = std::move(wanted);
    } else if (m_origin.isInstallation() && comesFromFile(*known)) { // the file has moved here with the installation
        m_all.record(place, userText("import.fileIsKept", u"\"%1\" keeps the settings of its provisioning file"_s, name));
        return true;
    } else {
        m_all.skip(place, changedSinceImport);
        return false;
    }
    m_origin.writes(object);
    m_origin.writes(object.first(2));
    return true;
}

/// @p number counts the integrations of the same type in the contact point.
Result<void> NotificationsMerge::addIntegration(StoredContactPoint &point, const Imported<IntegrationDraft> &from, int number)
{
    IntegrationDraft draft = from.value;
    QString &uid = draft.integration.uid;
    const QString name = nameFor(m_document.contactPoints, point.name), type = fromUtf8(draft.integration.type);
    const auto isTaken = [&] {
        const StoredContactPoint *owner = m_document.integration(uid).first;
        return (owner && owner->name != name) || std::ranges::count(point.integrations, uid, &StoredIntegration::uid) > 0;
    };
    if (uid.isEmpty() || !m_origin.keepUid(ImportOrigin::Kind::Integration, uid, !m_document.integration(uid).first))
        uid = m_origin.uidOf({point.name, type, QString::number(number)});
    while (isTaken())
        uid = m_origin.uidOf({point.name, uid, QString::number(number)});
    draft.integration.isShadowed = m_isShadowed;
    draft.integration.settings = withAlertmanagerIncidentKey(draft.integration);
    const StoredIntegration *stored = m_document.integration(uid).second; // it supplies what the file has redacted
    TRY(m_encrypt(draft, stored));
    if (auto integration = completed(draft, stored, {.isAdministrator = true}))
        point.integrations.push_back(*std::move(integration));
    else
        m_all.skip(from.place, integration.error().detail);
    for (const UserText &warning : integrationWarnings(draft)) {
        const auto hasIt = [&](const AlertImportNote &note) { return note.place == from.place.field && note.text.startsWith(warning); };
        if (std::ranges::none_of(m_all.report.files.at(from.place.file).notes, hasIt))
            m_all.record(from.place, warning);
    }
    return {};
}

Result<void> NotificationsMerge::addContactPoint(const Imported<ImportedContactPoint> &point)
{
    StoredContactPoint wanted{point.value.name, {}, point.value.listsIntegrations};
    std::map<std::string, int> byType;
    for (const auto &each : point.value.integrations)
        TRY(addIntegration(wanted, each, byType[each.value.integration.type]++));
    m_all.report.contactPoints += put(m_document.contactPoints, std::move(wanted), point.place) ? 1 : 0;
    return {};
}

/// All templates of an organisation share their definitions, so an imported template could change existing notifications.
void NotificationsMerge::addTemplates()
{
    std::map<QString, QString> peoples; // template name by definition
    for (const NotificationTemplate &each : m_document.templates) {
        for (const QString &name : isOwned(each) ? QStringList() : namesDefinedIn(each))
            peoples.emplace(name, each.name);
    }
    const bool notifiesOthers = std::ranges::any_of(m_document.contactPoints, [&](const StoredContactPoint &each) {
        return !isOwned(each) && !isUntouchedDefault(importedObject(each));
    });
    for (const auto &[place, text] : m_all.templates) {
        const QStringList names = namesDefinedIn(text);
        const auto taken = std::ranges::find_if(names, [&](const QString &name) { return peoples.contains(name); });
        if (std::ranges::count(m_document.templates, text.text, &NotificationTemplate::text) > 0)
            ++m_all.report.templates;
        else if (const auto readable = checkTemplate({}, text.text); !readable)
            m_all.skip(place, readable.error().detail);
        else if (taken != names.end())
            m_all.skip(place, userText("import.templateDefinedTwice", uR"("%1" is already defined by the template "%2")"_s, *taken,
                                       peoples[*taken]));
        else if (m_isShadowed && notifiesOthers && std::ranges::any_of(names, affectsDefaultTemplates))
            m_all.skip(place, userText("import.skippedInShadowMode", u"it affects all contact points: import it again after promotion"_s));
        else if (put(m_document.templates, text, place))
            ++m_all.report.templates;
    }
    TemplateLibrary library(templateFilesOf(m_document));
    for (const auto &point : m_all.contactPoints) {
        for (const auto &[place, draft] : point.value.integrations) {
            for (const UserText &warning : templateWarnings(draft.integration, library))
                m_all.record(place, warning);
        }
    }
}

void NotificationsMerge::addResolveTimeout()
{
    const auto others = JsonDocument::parse(m_document.otherSettings);
    if (!m_all.resolveTimeout || !others)
        return;
    const JsonValue global = others->root()["global"];
    const QString present = global["resolve_timeout"].text(), wanted = fromUtf8(formatDuration(m_all.resolveTimeout->value));
    if (present == wanted)
        return;
    if (!present.isEmpty() && !m_origin.wrote({u"timeout"_s, present}))
        return m_all.skip(m_all.resolveTimeout->place, userText("import.settingKept", u"the current value, %1, is kept"_s, present));
    if (!present.isEmpty())
        m_all.recordReplaced(m_all.resolveTimeout->place, present);
    const std::string changed = withMembersOfObject(global.isObject() ? global.json() : "{}", {{"resolve_timeout", jsonOf(wanted)}});
    m_document.otherSettings = withMembersOfObject(m_document.otherSettings, {{"global", changed}});
    m_origin.writes({u"timeout"_s, wanted});
}

/// Makes @p policy and its descendants refer to existing objects.
void NotificationsMerge::link(NotificationPolicy &policy, const ImportLocation &place)
{
    const QString name = nameFor(m_document.contactPoints, policy.receiver);
    if (m_document.contactPoint(name)) {
        policy.receiver = name;
        // shadow mode never uses existing contact points
    } else if (!name.isEmpty() && (m_isShadowed || !m_document.contactPoint(policy.receiver))) {
        m_all.record(place, userText("import.receiverMissing",
                                     u"the files have no receiver \"%1\": it sends no notifications until you import or configure it"_s,
                                     policy.receiver));
        if (m_document.contactPoints.size() < 2 * maxImportedNames)
            put(m_document.contactPoints, {policy.receiver, {}}, place);
        policy.receiver = name;
    }
    const auto exists = [&](const QString &muteTiming) {
        return std::ranges::count(m_document.muteTimings, muteTiming, &MuteTiming::name) > 0;
    };
    for (std::vector<std::string> *muteTimings : {&policy.muteTimings, &policy.activeTimings}) {
        for (const std::string &each : std::exchange(*muteTimings, {})) {
            const QString muteTiming = fromUtf8(each), renamed = muteTiming + m_origin.suffix();
            if (exists(renamed) || exists(muteTiming))
                muteTimings->push_back(exists(renamed) ? renamed.toStdString() : each);
            else
                m_all.skip(place,
                           userText("import.timeIntervalMissing",
                                    u"the time interval \"%1\" is missing or invalid, so this route sends notifications without it"_s,
                                    muteTiming));
        }
    }
    std::set<std::string> continuing;
    for (int i = 0; NotificationPolicy & each : policy.routes) {
        const ImportLocation childPlace{place.file, place.field + u".routes[%1]"_s.arg(i++)};
        link(each, childPlace);
        const std::string identity = policyText(
            {.receiver = each.receiver.isEmpty() ? policy.receiver : each.receiver, .groupBy = each.groupBy, .matchers = each.matchers});
        if (continuing.contains(identity))
            m_all.record(
                childPlace,
                userText("import.equalRoutes",
                         u"an earlier route has the same matchers and receiver: both notify, where Alertmanager sends one notification"_s));
        if (each.continues)
            continuing.insert(identity);
    }
}

void NotificationsMerge::linkRule(Imported<AlertRule> &rule)
{
    if (const QString tree = chosenTreeOf(rule.value); !tree.isEmpty() && !treeNamesIn(m_document.policies).contains(tree)) {
        m_all.record(rule.place,
                     userText("import.treeMissing",
                              u"there is no policy tree \"%1\": the default tree applies until you import or create it"_s, tree));
        forgetChosenTree(rule.value);
    }
    auto settings = settingsOf(rule.value);
    if (!settings || !settings->routes)
        return;
    std::vector<RawJson> routes;
    for (NotificationPolicy &route : *settings->routes) {
        link(route, rule.place);
        routes.push_back({policyText(route)});
    }
    std::string &others = rule.value.otherSettings;
    if (!rawMember(others, "notification_settings").empty() && !routes.empty()) { // settingsOf() lists it last
        others = withMembersOfObject(others, {{"notification_settings", routes.back().text}});
        routes.pop_back();
    }
    if (!routes.empty())
        others = withMembersOfObject(others, {{"notification_routes", jsonOf(routes)}});
}

bool NotificationsMerge::replaceRoot(const NotificationPolicy &tree, const ImportLocation &place)
{
    const QStringList before = importedObject(m_document.policies), after = importedObject(tree);
    if (before != after && (!isOwned(m_document.policies) || !m_document.policiesProvenance.isEmpty())) {
        m_all.skip(place, changedSinceImport);
        return false;
    }
    NotificationPolicy root = withBranchesOf(m_document.policies, tree);
    if (policyText(root) != policyText(m_document.policies) && !isUntouchedDefault(before))
        m_all.record(place, replacesEarlierTree);
    m_document.policies = std::move(root);
    m_origin.writes(after);
    return true;
}

bool NotificationsMerge::putBranch(NotificationPolicy tree, const ImportLocation &place)
{
    tree = asSeparateTree({originLabel, LabelMatcher::Operator::Equal, m_origin.name().toStdString()}, std::move(tree));
    if (tree.groupBy.empty())
        tree.groupBy = {originLabel};
    auto &routes = m_document.policies.routes;
    const auto known = std::ranges::find(routes, m_origin.name(), originOfBranch);
    const QStringList object = importedObject(tree);
    if (known != routes.end() && !isOwned(*known) && importedObject(*known) != object) {
        m_all.skip(place, changedSinceImport);
        return false;
    }
    if (known != routes.end() && importedObject(*known) != object)
        m_all.record(place, replacesEarlierTree);
    routes.insert(known == routes.end() ? routes.begin() : routes.erase(known), std::move(tree));
    m_origin.writes(object);
    if (!m_origin.isShadow())
        m_all.record(
            place,
            userText(
                "import.routesAreSeparate",
                u"these routes apply only to imported rules and received alerts; to apply them to all rules, import them with \"merge\""_s));
    if (m_document.policiesProvenance == "api"_L1)
        m_all.record(
            place,
            userText("import.policiesManagedByApi",
                     u"the policies are managed through the provisioning API: the tool that writes them must keep the route with %1"_s,
                     originLabel));
    return true;
}

/// Appends the children of @p tree to the root, replacing those of an earlier merge. They keep the settings they inherited.
void NotificationsMerge::mergeRoutes(const NotificationPolicy &tree, const ImportLocation &place)
{
    const auto markOf = [](const NotificationPolicy &route) { return QStringList{u"route"_s, fromUtf8(policyText(route))}; };
    const NotificationRoute standard;
    NotificationPolicy &root = m_document.policies;
    std::set<QStringList> removed;
    for (const NotificationPolicy &each : root.routes) {
        if (m_origin.wrote(markOf(each)))
            removed.insert(markOf(each));
    }
    std::erase_if(root.routes, [&](const NotificationPolicy &each) { return removed.contains(markOf(each)); });
    for (NotificationPolicy route : tree.routes) {
        route.receiver = route.receiver.isEmpty() ? tree.receiver : route.receiver;
        route.groupBy = route.groupBy.empty() ? tree.groupBy : route.groupBy;
        route.groupWait = route.groupWait.value_or(tree.groupWait.value_or(standard.groupWait));
        route.groupInterval = route.groupInterval.value_or(tree.groupInterval.value_or(standard.groupInterval));
        route.repeatInterval = route.repeatInterval.value_or(tree.repeatInterval.value_or(standard.repeatInterval));
        m_origin.writes(markOf(route));
        removed.erase(markOf(route));
        root.routes.push_back(std::move(route));
    }
    for (const QStringList &mark : removed)
        m_all.record(place, userText("import.removesPolicy", u"removes this policy of an earlier import: %1"_s, mark.last()));
    const StoredContactPoint *present = m_document.contactPoint(root.receiver);
    if (present && isUntouchedDefault(importedObject(*present))) {
        root.receiver = tree.receiver;
        m_all.record(place, userText("import.placeholderReplaced",
                                     u"the default policy had a placeholder address and now notifies \"%1\""_s, tree.receiver));
    } else if (root.receiver != tree.receiver) {
        m_all.record(place, userText("import.defaultReceiverKept", uR"(alerts that match no policy go to "%1", not to "%2")"_s,
                                     root.receiver, tree.receiver));
    }
}

/// For RouteJoin::Merge and Replace. Removes the separate branch of an earlier import, which would match the alerts first.
bool NotificationsMerge::joinTree(NotificationPolicy tree, const ImportLocation &place)
{
    NotificationPolicy &root = m_document.policies;
    const bool isMerge = m_all.routeJoin == RouteJoin::Merge;
    const auto branch = std::ranges::find(root.routes, m_origin.name(), originOfBranch);
    if (!m_document.policiesProvenance.isEmpty()) {
        m_all.skip(place, userText("import.treeProvisioned",
                                   u"the policy tree is provisioned, so routes can only be imported with \"separate\""_s));
        return false;
    }
    if (branch != root.routes.end() && std::ranges::count(tree.routes, policyText(*branch), policyText) == 0) {
        if (isMerge && !isOwned(*branch)) {
            m_all.skip(place, changedSinceImport);
            return false;
        }
        m_all.record(place, replacesEarlierTree);
        root.routes.erase(branch);
    }
    if (isOwned(root))
        return replaceRoot(tree, place);
    if (isMerge) {
        mergeRoutes(tree, place);
        return true;
    }
    m_all.record(place, userText("import.replacesTree", u"replaces the current policy tree (policies: %1)"_s, policiesInTree(root)));
    m_origin.writes(importedObject(tree));
    root = withBranchesOf(root, std::move(tree));
    return true;
}

void NotificationsMerge::addTree(NotificationPolicy tree, const ImportLocation &place)
{
    link(tree, place);
    NotificationDocument probe = m_document;
    probe.policies = tree;
    if (const auto good = checkNotifications(probe); !good)
        return m_all.skip(place, good.error().detail);
    const bool hasBranch = std::ranges::count(m_document.policies.routes, m_origin.name(), originOfBranch) > 0 &&
                           std::ranges::count(tree.routes, m_origin.name(), originOfBranch) == 0;
    const bool isRootFree = m_document.policiesProvenance.isEmpty() && isOwned(m_document.policies);
    const bool isBeside = hasBranch || !(isRootFree || m_origin.wrote(importedObject(tree)));
    const bool isJoined = m_all.routeJoin != RouteJoin::Separate && !m_origin.isShadow();
    if (m_all.routeJoin != RouteJoin::Separate && !isJoined)
        m_all.record(place,
                     userText("import.shadowRoutesSeparate", u"in shadow mode, routes always stay separate from the other policies"_s));
    m_all.keepsOrigins = (isJoined || !isBeside) && !m_isShadowed && readsOriginLabel(tree, m_all.inhibitRules);
    const std::string before = policyText(m_document.policies);
    if (!(isJoined ? joinTree(tree, place) : isBeside ? putBranch(tree, place) : replaceRoot(tree, place)))
        return;
    m_all.report.policies = policiesInTree(tree);
    m_all.changesRoutes = policyText(m_document.policies) != before;
    if (const auto branch = std::ranges::find(tree.routes, m_origin.name(), originOfBranch); branch != tree.routes.end())
        m_origin.writes(importedObject(*branch));
}

void NotificationsMerge::addNamedTree(NotificationPolicy tree, const ImportLocation &place)
{
    if (const auto good = checkTreeName(treeNameOf(tree)); !good && isDefaultTreeName(treeNameOf(tree)))
        return m_all.skip(place, good.error().detail);
    link(tree, place);
    const NotificationPolicy *present = findNamedTree(m_document.policies, treeNameOf(tree));
    if (present && policyText(*present) != policyText(tree) &&
        (!m_origin.wrote(importedObject(*present)) || m_document.treeProvenances.contains(treeNameOf(tree))))
        return m_all.skip(place, userText("routing.treeExists", u"the policy tree \"%1\" already exists"_s, treeNameOf(tree)));
    if (present && policyText(*present) != policyText(tree))
        m_all.recordReplaced(place, treeNameOf(tree));
    m_all.report.policies += policiesInTree(tree);
    m_origin.writes(importedObject(tree));
    putNamedTree(m_document.policies, std::move(tree));
}

/// Beside contact points that send, the named trees of a shadow run stay inside its own tree, where no other rule can reach them.
void NotificationsMerge::addTrees()
{
    if (m_all.tree) {
        auto [place, tree] = *m_all.tree;
        for (const NotificationPolicy &child : tree.routes) {
            if (!treeNameOf(child).isEmpty())
                m_all.namedTrees.push_back({place, asNamedTree(treeNameOf(child), child)});
        }
        tree = defaultTreeOf(std::move(tree));
        if (m_isShadowed && !m_origin.isInstallation()) {
            for (const auto &named : std::exchange(m_all.namedTrees, {}))
                putNamedTree(tree, named.value);
        }
        addTree(std::move(tree), place);
    }
    for (const auto &[place, tree] : std::exchange(m_all.namedTrees, {}))
        addNamedTree(tree, place);
}

Result<void> NotificationsMerge::run()
{
    for (const auto &point : m_all.contactPoints)
        TRY(addContactPoint(point));
    for (const auto &[place, muteTiming] : m_all.muteTimings)
        m_all.report.muteTimings += put(m_document.muteTimings, muteTiming, place) ? 1 : 0;
    addTemplates();
    addResolveTimeout();
    addTrees();
    if ((m_all.tree && m_all.report.policies > 0) || !m_all.inhibitRules.empty()) {
        const bool isRoot =
            !m_origin.isShadow() && m_all.tree && std::ranges::count(m_document.policies.routes, m_origin.name(), originOfBranch) == 0;
        for (const QString &rule : mergeInhibitRules(m_document, m_origin, m_all.inhibitRules, !isRoot && !m_all.keepsOrigins))
            m_all.record({m_all.tree ? m_all.tree->place.file : 0, {}},
                         userText("import.removesInhibition", u"removes this inhibition rule of an earlier import: %1"_s, rule));
        m_all.report.inhibitRules = std::ssize(m_all.inhibitRules);
    }
    if (m_isShadowed)
        isolateInhibitRules(m_document, m_origin.name(), true);
    for (auto &group : m_all.groups) {
        for (Imported<AlertRule> &rule : group.value.rules)
            linkRule(rule);
    }
    return {};
}

bool hasShadowRoutes(const NotificationDocument &document, const ImportOrigin &origin)
{
    const auto receiver = std::ranges::find(document.contactPoints, document.policies.receiver, &StoredContactPoint::name);
    return std::ranges::count(document.policies.routes, origin.name(), originOfBranch) > 0 ||
           (origin.isInstallation() && receiver != document.contactPoints.end() &&
            (origin.wrote(importedObject(*receiver).first(2)) || comesFromFile(*receiver)));
}

void removeImportedNotifications(NotificationDocument &document, ImportOrigin &origin)
{
    if (const NotificationPolicy standard = defaultNotifications().policies;
        origin.wrote(importedObject(document.policies)) && document.contactPoint(standard.receiver))
        document.policies = withBranchesOf(document.policies, standard);
    std::erase_if(document.policies.routes, [&](const NotificationPolicy &each) {
        return originOfBranch(each) == origin.name() || (!treeNameOf(each).isEmpty() && origin.wrote(importedObject(each)));
    });
    for (StoredContactPoint &point : document.contactPoints)
        std::erase_if(point.integrations, [&](const StoredIntegration &each) {
            return each.provenance != "file"_L1 && origin.owns(ImportOrigin::Kind::Integration, each.uid);
        });
    if (StoredContactPoint *point = document.contactPoint(defaultContactPoint);
        point && point->integrations.empty() && !document.integration(defaultContactPoint).first)
        *point = defaultNotifications().contactPoints.front();
    std::erase_if(document.contactPoints, [&](const StoredContactPoint &each) {
        return each.integrations.empty() && origin.wrote(importedObject(each)) && !usesContactPoint(document.policies, each.name);
    });
    std::erase_if(document.muteTimings, [&](const MuteTiming &each) {
        return origin.wrote(importedObject(each)) && !usesMuteTiming(document.policies, each.name);
    });
    std::erase_if(document.templates, [&](const NotificationTemplate &each) { return origin.wrote(importedObject(each)); });
    mergeInhibitRules(document, origin, {}, true);
    isolateInhibitRules(document, origin.name(), false);
}

} // namespace mdash
