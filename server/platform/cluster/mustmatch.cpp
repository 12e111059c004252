#include "platform/cluster/mustmatch.h"

#include "base/json.h"
#include "platform/cluster/nodesettings.h"
#include "platform/cluster/nodeturnover.h"
#include "platform/config/comparedsettings.h"

#include <QFile>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qsizetype printSize = 8; // bytes
constexpr auto timeZoneDataName = "time_zone_data"_L1;

using Prints = QMap<QString, QString>; // of one node, by setting
using Groups = QMap<QString, QStringList>; // names of nodes by what they have

/// One setting on all nodes whose release has it.
struct SettingOfNodes
{
    ComparedSetting setting;
    Groups groups;
    bool isDefaultEverywhere = true; // then only the releases differ
};

ComparedSettings comparedValuesOf(const ClusterNode &node, const Prints &prints, const ClusterState &state)
{
    ComparedSettings values = comparedSettings(state.settings.value(node.id));
    for (const QString &name : {secretKeyName(), QString(timeZoneDataName), provisioningFilesName()}) {
        if (prints.contains(name))
            values.insert(name, {prints.value(name), name.section(u'.', -1), true});
    }
    if (hasSettlingFiles(node))
        values.remove(provisioningFilesName());
    return values;
}

Finding secretKeyFinding(const QStringList &nodes)
{
    return {
        u"secret-key-differs"_s,
        FindingLevel::Red,
        u"secret_key"_s,
        nodes,
        userText("cluster.secretKeyMismatch", u"secret_key of %1 differs from the cluster's key, so the node refuses requests."_s,
                 nodes.join(u", "_s)),
        userText(
            "cluster.secretKeyMismatchAdvice",
            u"Set its [security] secret_key to that of the other nodes and restart it. A node without this setting generates a key and stores it in the file secret_key in its data directory."_s),
        0};
}

/// Names the few that differ from the many, or all where there are no many.
Finding differenceFinding(const QString &name, const ComparedSetting &setting, const Groups &groups)
{
    const bool hasKey = name.contains(u'.') && !name.startsWith(u'['); // "[auth.github]" stands for a whole section
    const QString section = hasKey ? name.section(u'.', 0, -2) : QString();
    const QString key = hasKey ? name.section(u'.', -1) : name;
    const QString subject = section.isEmpty() ? key : u"[%1] %2"_s.arg(section, key);
    const auto most =
        std::max_element(groups.begin(), groups.end(), [](const QStringList &a, const QStringList &b) { return a.size() < b.size(); });
    const bool hasMany =
        std::count_if(groups.begin(), groups.end(), [&](const QStringList &nodes) { return nodes.size() == most->size(); }) == 1;
    QStringList named, others;
    for (const QStringList &nodes : groups)
        (hasMany && nodes == *most ? others : named) += nodes;
    named.sort();
    others.sort();
    const UserText text = hasMany ? userText("cluster.settingDiffers", u"%1 of %2 differs from that of %3."_s, subject, named.join(u", "_s),
                                             others.join(u", "_s))
                                  : userText("cluster.settingUndecided", u"%1 differs between %2."_s, subject, named.join(u", "_s));
    if (name == provisioningFilesName())
        return {u"provisioning-differs"_s,
                FindingLevel::Yellow,
                {},
                named,
                hasMany ? userText("cluster.provisioningDiffers",
                                   u"The provisioning files of %1 differ from those of %2, which are the ones applied."_s,
                                   named.join(u", "_s), others.join(u", "_s))
                        : userText("cluster.provisioningUndecided",
                                   u"The provisioning files differ between %1, so changes to them are not applied."_s, named.join(u", "_s)),
                userText("cluster.provisioningAdvice", u"Make the directory [paths] provisioning identical on all nodes."_s),
                0};
    const UserText advice =
        section.isEmpty()
            ? userText("cluster.settingsAdvice", u"Set the same value on all nodes, and restart the nodes that you changed."_s)
            : userText("cluster.settingAdvice", u"Set %1 to the same value on all nodes, and restart the nodes that you changed."_s,
                       subject);
    return {
        u"setting-differs"_s, setting.isCritical ? FindingLevel::Red : FindingLevel::Yellow, setting.warningKey, named, text, advice, 0};
}

} // namespace

Fingerprints::Fingerprints(const Secret &secretKey)
    : m_printKey(deriveKey(secretKey, "fingerprint")), m_checkKey(deriveKey(secretKey, "key-check"))
{}

QString Fingerprints::keyCheck(const QString &clusterId) const
{
    return QString::fromLatin1(m_checkKey.sign(clusterId.toUtf8()).toHex());
}

QString Fingerprints::print(const QString &name, const QString &value) const
{
    return QString::fromLatin1(m_printKey.sign(name.toUtf8() + '\0' + value.toUtf8()).left(printSize).toHex());
}

QString Fingerprints::of(const std::vector<MustMatch> &values, const QString &clusterId) const
{
    std::string text;
    JsonWriter json(text);
    json.beginObject().member(secretKeyName().toStdString(), keyCheck(clusterId));
    for (const MustMatch &one : values)
        json.member(one.name.toStdString(), print(one.name, one.value));
    json.endObject();
    return QString::fromStdString(text);
}

QMap<QString, QString> readFingerprints(const QString &json)
{
    Prints prints;
    if (const auto document = JsonDocument::parse(json.toStdString())) {
        for (const JsonMember &member : document->root().members())
            prints.insert(QString::fromUtf8(member.key.data(), static_cast<qsizetype>(member.key.size())), member.value.text());
    }
    return prints;
}

QString secretKeyName()
{
    return u"security.secret_key"_s;
}

QString provisioningFilesName()
{
    return u"provisioning_files"_s;
}

MustMatch timeZoneData()
{
    QFile file(u"/usr/share/zoneinfo/tzdata.zi"_s); // starts with "# version 2024a"
    return {timeZoneDataName, file.open(QIODevice::ReadOnly) ? QString::fromLatin1(file.readLine(100)).trimmed() : QString()};
}

QString secretKeyCheckOf(const ClusterNode &node)
{
    return readFingerprints(node.fingerprints).value(secretKeyName());
}

std::vector<Finding> differingSettings(const ClusterState &state)
{
    QStringList strangers;
    QMap<QString, SettingOfNodes> byName;
    for (const ClusterNode &node : state.nodes) {
        const Prints prints = node.isLive() ? readFingerprints(node.fingerprints) : Prints();
        if (prints.isEmpty())
            continue;
        if (!state.keyCheck.isEmpty() && prints.value(secretKeyName()) != state.keyCheck) {
            strangers.append(node.name);
            continue;
        }
        const ComparedSettings values = comparedValuesOf(node, prints, state);
        for (auto value = values.begin(); value != values.end(); ++value) {
            SettingOfNodes &all = byName[value.key()];
            all.setting = *value;
            all.groups[value->value].append(node.name);
            all.isDefaultEverywhere &= value->isFixedDefault;
        }
    }
    if (const SettingOfNodes keys = byName.value(secretKeyName()); keys.groups.size() > 1)
        byName = {{secretKeyName(), keys}}; // before the cluster has one: fingerprints under two keys cannot be compared
    std::vector<Finding> findings;
    if (!strangers.isEmpty())
        findings.push_back(secretKeyFinding(strangers));
    for (auto all = byName.cbegin(); all != byName.cend(); ++all) {
        if (all->groups.size() > 1 && !all->isDefaultEverywhere &&
            std::ranges::count(findings, all->setting.warningKey, &Finding::key) == 0)
            findings.push_back(differenceFinding(all.key(), all->setting, all->groups));
    }
    return findings;
}

} // namespace mdash
