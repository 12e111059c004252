#pragma once

#include "api/dashboardcontent.h"

#include <QWidget>

class QComboBox;
class QGridLayout;

namespace mdash::console {

/// The time range and the variables of a preview.
class PreviewBar final : public QWidget
{
    Q_OBJECT

public:
    explicit PreviewBar(QWidget *parent);

    /// Another dashboard: its variables resolve by themselves, and the range stays.
    void forgetVariables();
    void offer(const DashboardContent &content);
    /// Writes what was chosen into @p request.
    void fill(view::ViewRequest &request) const;

Q_SIGNALS:
    void chosen();

private:
    void removeFields();
    void addField(const view::VariableLine &variable);

    QGridLayout *m_grid;
    QComboBox *m_range;
    std::vector<std::string> m_names;
    std::vector<QComboBox *> m_fields; // as m_names
    std::map<std::string, std::vector<std::string>> m_values;
};

} // namespace mdash::console
