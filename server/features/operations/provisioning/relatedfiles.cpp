#include "features/operations/provisioning/relatedfiles.h"

namespace mdash {

RelatedFiles::Selection RelatedFiles::select(const ProvisionedKind &kind, const QStringList &paths, const ProvisioningRules &rules,
                                             const Read &read)
{
    const std::lock_guard lock(m_mutex);
    QHash<QString, Subjects> &known = m_known[kind.keys()];
    std::map<QString, std::vector<ProvisioningFile>> chosen;
    QSet<QString> wanted;
    const auto choose = [&](const QString &path) {
        Subjects &subjects = known[path];
        subjects.now.clear();
        chosen[path] = read(path);
        for (const ProvisioningFile &file : chosen[path])
            subjects.now += kind.subjectsOf(file.content);
        subjects.ever += subjects.now;
        wanted += subjects.ever;
    };
    for (const QString &path : rules.changedFiles.value_or(QSet<QString>()))
        wanted += known.value(path).ever;
    const auto isDue = [&](const QString &path) {
        return !chosen.contains(path) && (rules.hasChanged(path) || !known.contains(path) || known[path].now.intersects(wanted));
    };
    while (std::ranges::any_of(paths, isDue)) {
        for (const QString &path : paths) {
            if (isDue(path))
                choose(path);
        }
    }
    Selection selection;
    for (const QString &path : paths) {
        if (chosen.contains(path))
            std::ranges::move(chosen[path], std::back_inserter(selection.files));
        else
            selection.elsewhere += known[path].now;
    }
    return selection;
}

} // namespace mdash
