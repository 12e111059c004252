#include "pages/settings/settingrows.h"

#include "languages/servertexts.h"
#include "models/settingorigin.h"

#include <QCoreApplication>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct SettingRows
{
    Q_DECLARE_TR_FUNCTIONS(SettingRows)
};

Cell diffCell(const NodeSettingReport &setting, const QString &name, const std::vector<ClusterWarningReport> &warnings)
{
    if (setting.others.empty())
        return {{}, 2};
    QStringList values;
    for (const auto &[node, value] : setting.others)
        values.append(u"%1: %2"_s.arg(node, value));
    const QString text = SettingRows::tr("Differs. %1").arg(values.join(u"; "_s));
    const auto warning =
        std::ranges::find_if(warnings, [&](const ClusterWarningReport &each) { return each.key == name || each.key == setting.key; });
    if (warning == warnings.end())
        return {text, 1, State::Info, text};
    return {text, 0, State::Warning, text + u'\n' + serverText(warning->advice)};
}

} // namespace

NodeSettingsReport uncompared(const SettingsBySection &sections)
{
    NodeSettingsReport all;
    for (const auto &[section, values] : sections) {
        for (const auto &[key, value] : values)
            all.settings.push_back({section, key, value, u"–"_s});
    }
    return all;
}

std::vector<Column> clusterSettingColumns()
{
    return {{u"section"_s, SettingRows::tr("Section")},
            {u"key"_s, SettingRows::tr("Setting")},
            {u"value"_s, SettingRows::tr("Value")},
            {u"origin"_s, SettingRows::tr("Origin")},
            {u"others"_s, SettingRows::tr("Other nodes")}};
}

std::vector<Row> clusterSettingRows(const NodeSettingsReport &compared, const std::vector<ClusterWarningReport> &warnings)
{
    const auto shortened = [](const QString &text) { return Cell{text.size() > 32 ? text.left(31) + u'…' : text, {}, State::None, text}; };
    std::vector<Row> rows;
    for (const NodeSettingReport &setting : compared.settings) {
        const QString name = setting.section == "DEFAULT"_L1 ? setting.key : setting.section + u'.' + setting.key;
        rows.push_back({name,
                        {{setting.section, {}},
                         {setting.key, {}},
                         {setting.value, {}, State::None, setting.value},
                         shortened(settingOriginText(setting.origin)),
                         diffCell(setting, name, warnings)}});
    }
    return rows;
}

} // namespace mdash::console
