#include "features/alerting/import/alertorigin.h"

#include "features/alerting/files/alertingyaml.h"

#include <algorithm>

namespace mdash {
namespace {

QStringList keptUidMark(ImportOrigin::Kind kind, const QString &uid)
{
    return {kind == ImportOrigin::Kind::Rule ? QStringLiteral("rule uid") : QStringLiteral("integration uid"), uid};
}

} // namespace

bool ImportOrigin::keepUid(Kind kind, const QString &uid, bool isFree)
{
    if (isFree && isInstallation())
        writes(keptUidMark(kind, uid));
    return !isShadow() || wrote(keptUidMark(kind, uid));
}

bool ImportOrigin::owns(Kind kind, const QString &uid) const
{
    return isGeneratedUid(uid) || wrote(keptUidMark(kind, uid));
}

QString ImportOrigin::uidOf(const QStringList &parts) const
{
    return m_name + u'-' + derivedUid(parts);
}

bool ImportOrigin::wrote(const QStringList &object) const
{
    return m_marks.contains(derivedUid(QStringList(m_name) + object));
}

void ImportOrigin::writes(const QStringList &object)
{
    if (const auto [mark, isNew] = m_marks.insert(derivedUid(QStringList(m_name) + object)); isNew)
        m_newMarks.append(*mark);
}

Labels DuplicateAlertIndex::add(Labels ours)
{
    std::erase_if(ours,
                  [](const auto &each) { return each.first.starts_with("__") || each.first == "grafana_folder" || each.second.empty(); });
    std::vector<std::string> names;
    for (const auto &each : ours)
        names.push_back(each.first);
    m_byNames[names].insert(ours);
    return ours;
}

std::optional<Labels> DuplicateAlertIndex::of(const Labels &theirs) const
{
    std::optional<Labels> best;
    for (const auto &[names, ours] : m_byNames) {
        if (!std::ranges::all_of(names, [&](const std::string &name) { return theirs.contains(name); }))
            continue;
        Labels shared;
        for (const std::string &name : names)
            shared.emplace(name, theirs.at(name));
        if (ours.contains(shared) && (!best || best->size() < shared.size()))
            best = std::move(shared);
    }
    return best;
}

} // namespace mdash
