#include "models/settingorigin.h"

#include <QCoreApplication>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct SettingOrigin
{
    Q_DECLARE_TR_FUNCTIONS(SettingOrigin)
};

} // namespace

QString settingOriginText(const QString &origin)
{
    if (origin == "default"_L1)
        return SettingOrigin::tr("Default");
    if (origin == "command line"_L1)
        return SettingOrigin::tr("Command line");
    if (origin.startsWith("environment "_L1))
        return SettingOrigin::tr("Variable %1").arg(origin.section(u' ', 1));
    if (origin.contains(" line "_L1))
        return SettingOrigin::tr("%1, line %2").arg(origin.section(u" line "_s, 0, -2), origin.section(u' ', -1));
    return origin;
}

} // namespace mdash::console
