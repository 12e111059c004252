#include "platform/cluster/keyedfindings.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

void setFindingsOfKind(OwnFindings &own, const QString &kind, std::vector<Finding> present)
{
    constexpr std::size_t mostKeyed = 20; // they travel in each heartbeat
    if (present.size() > mostKeyed) {
        present.resize(mostKeyed + 1);
        present.back().key.clear();
        present.back().text = present.back().text + u' ' + userText("cluster.othersToo", u"Others may have the same problem."_s);
    }
    for (const Finding &each : present)
        own.raise(each);
    for (const Finding &each : own.all()) {
        if (each.kind == kind && std::ranges::count(present, each.key, &Finding::key) == 0)
            own.clear(each.id());
    }
}

} // namespace mdash
