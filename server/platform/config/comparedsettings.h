#pragma once

#include "platform/config/settingkeys.h"

#include <QMap>

namespace mdash {

/// A setting that all nodes should share, as one node has it.
struct ComparedSetting
{
    QString value; // equal for all spellings; a keyed hash for a secret
    QString warningKey; // identifies the cluster warning; the settings of a sign-in method share one
    bool isCritical = false;
    bool isFixedDefault = false; // a default that depends on nothing but the release
};

/// By name. A section with free keys is one entry.
using ComparedSettings = QMap<QString, ComparedSetting>;

/// Reads the settings that a node of any release has @p published. Leaves out those that defaults.ini marks as per node or does not
/// declare, and those of sign-in methods that are turned off.
[[nodiscard]] ComparedSettings comparedSettings(const QString &published);

} // namespace mdash
