#pragma once

#include "api/views/dashboardcontent.h"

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

    /// Call when the dashboard changes. Resets the variable selection and keeps the time range.
    void forgetVariables();
    void showVariables(const DashboardContent &content);
    /// Writes the selected time range and variable values to @p request.
    void fill(view::ViewRequest &request) const;

Q_SIGNALS:
    void chosen();

private:
    void removeFields();
    void rememberValues(const DashboardContent &content);
    void addField(const view::VariableLine &variable);

    QGridLayout *m_grid;
    QComboBox *m_range;
    std::vector<std::string> m_names;
    std::vector<QComboBox *> m_fields; // in the order of m_names
    std::map<std::string, std::vector<std::string>> m_values;
    view::ShownState m_shown;
};

} // namespace mdash::console
