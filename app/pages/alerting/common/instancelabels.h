#pragma once

#include "models/alertingrows.h"

#include <set>

namespace mdash::console {

/// Formats the labels of one rule's instances so that their differences stand out.
class InstanceLabels
{
public:
    /// Each element of @p instances must have a `labels` member.
    template<class Instances>
    explicit InstanceLabels(const Instances &instances)
    {
        for (const auto &each : instances)
            compare(instances.front().labels, each.labels);
    }

    /// Returns the labels as chips, those that differ first. The rule title and folder are omitted unless they differ.
    [[nodiscard]] Cell cell(const AlertLabels &labels) const;

private:
    void compare(const AlertLabels &one, const AlertLabels &other);

    std::set<std::string> m_differing;
};

/// Shows all labels except those that start with two underscores.
[[nodiscard]] Cell labelsCell(const AlertLabels &labels);

} // namespace mdash::console
