#include "pages/alerting/common/instancelabels.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

void InstanceLabels::compare(const AlertLabels &one, const AlertLabels &other)
{
    AlertLabels unlike;
    std::ranges::set_symmetric_difference(one, other, std::inserter(unlike, unlike.end()));
    for (const auto &[name, value] : unlike)
        m_differing.insert(name);
}

Cell InstanceLabels::cell(const AlertLabels &labels) const
{
    QStringList differing, common;
    for (const auto &[name, value] : labels) {
        const bool differs = m_differing.contains(name);
        const bool isRuleTitle = name == "alertname" && !value.starts_with("Datasource"); // long, and it identifies no instance
        if (!name.starts_with("__") && (differs || (name != "alertname" && name != "grafana_folder")))
            (differs && !isRuleTitle ? differing : common).append(QString::fromStdString(name + '=' + value));
    }
    Cell cell = chipCell(differing + common);
    cell.tip = cell.text;
    return cell;
}

Cell labelsCell(const AlertLabels &labels)
{
    QStringList chips;
    for (const auto &[name, value] : labels) {
        if (!name.starts_with("__"))
            chips.append(QString::fromStdString(name + '=' + value));
    }
    return chipCell(chips);
}

} // namespace mdash::console
