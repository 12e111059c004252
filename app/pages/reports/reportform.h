#pragma once

#include "api/content.h"
#include "api/reports.h"
#include "client/clusterclient.h"
#include "models/jobs.h"

#include <QWidget>

class QCheckBox;
class QComboBox;
class QLabel;
class QLineEdit;
class QPlainTextEdit;
class QPushButton;

namespace mdash::console {

class Banner;
class Heading;
class ReportScheduleFields;

/// Creates or edits one report. The input is kept until the report is saved.
class ReportForm final : public QWidget
{
    Q_OBJECT

public:
    ReportForm(ClusterClient &client, Jobs &jobs, QWidget *parent = nullptr);

    void openNew();
    void open(const Report &report);
    [[nodiscard]] bool isEdited() const;

Q_SIGNALS:
    void saved(qint64 id);
    void cancelled();

private:
    [[nodiscard]] QWidget *createContentCard();
    [[nodiscard]] QWidget *createMailCard();
    void showDashboards(const std::vector<ContentHit> &hits);
    [[nodiscard]] ReportDashboard dashboard() const;
    [[nodiscard]] ReportDefinition definition() const;
    /// Returns the validation error, or an empty string if there is none. The server validates the rest.
    [[nodiscard]] QString error() const;
    void check();
    void save();

    ClusterClient &m_client;
    Jobs &m_jobs;
    Report m_report; // as it was opened; the id is 0 for a new report
    std::string m_opened; // definition() when the form was opened
    bool m_isSaving = false;
    Heading *m_title;
    Banner *m_outcome;
    QLineEdit *m_name = nullptr, *m_from = nullptr, *m_to = nullptr, *m_recipients = nullptr, *m_subject = nullptr, *m_replyTo = nullptr;
    QComboBox *m_dashboard = nullptr, *m_orientation = nullptr;
    QPlainTextEdit *m_variables = nullptr, *m_message = nullptr;
    QCheckBox *m_link = nullptr;
    ReportScheduleFields *m_schedule = nullptr;
    QLabel *m_hint = nullptr;
    QPushButton *m_save = nullptr;
};

} // namespace mdash::console
