#include "models/dependants.h"

#include "languages/servertexts.h"

#include <QCoreApplication>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct DependantTexts
{
    Q_DECLARE_TR_FUNCTIONS(DependantTexts)
};

} // namespace

QString dependantsLabel(const Dependants &dependants)
{
    return dependants.label.isEmpty() ? dependants.kind : serverText(dependants.label);
}

QStringList dependantNames(const Dependants &dependants)
{
    constexpr qsizetype maxNamed = 10;
    QStringList names = QStringList(dependants.titles.begin(), dependants.titles.end()).mid(0, maxNamed);
    if (const qint64 others = dependants.count - names.size(); others > 0)
        names.append(names.isEmpty() ? QString::number(others) : DependantTexts::tr("%1 more").arg(others));
    return names;
}

QString dependantsText(const std::vector<Dependants> &uses)
{
    QStringList sentences;
    for (const Dependants &each : uses) {
        if (each.count > 0)
            sentences.append(DependantTexts::tr("%1: %2.").arg(dependantsLabel(each), dependantNames(each).join(u", "_s)));
    }
    return sentences.join(u'\n');
}

QString blockingDependantsText(std::vector<Dependants> uses)
{
    std::erase_if(uses, [](const Dependants &each) { return !each.blocksDeletion; });
    return dependantsText(uses).replace(u'\n', u' ');
}

void mergeDependants(std::vector<Dependants> &uses, const Dependants &more)
{
    const auto same = std::ranges::find(uses, more.kind, &Dependants::kind);
    if (same == uses.end())
        return uses.push_back(more);
    same->count += more.count;
    same->titles.insert(same->titles.end(), more.titles.begin(), more.titles.end());
}

} // namespace mdash::console
