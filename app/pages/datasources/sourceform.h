#pragma once

#include "client/clusterclient.h"
#include "client/requestscope.h"
#include "models/jobs.h"
#include "panels/upgrade/jsontree.h"
#include "widgets/card.h"

#include <QWidget>

class QComboBox;
class QPushButton;
class QScrollArea;

namespace mdash::console {

class Banner;
class FormCheck;
class SourceFields;
class SourceKinds;

/// Adds or edits one data source. The input is kept until it is saved or cancelled.
class SourceForm final : public Card
{
    Q_OBJECT

public:
    SourceForm(ClusterClient &client, Jobs &jobs, const SourceKinds &kinds, QWidget *parent);

    /// An empty @p uid creates a new data source.
    void open(const QString &uid);
    /// For Page::unsavedChanges().
    [[nodiscard]] QStringList unsavedDraft() const;

Q_SIGNALS:
    void saved(const QString &uid);
    void closed();

private:
    void read(const QString &uid, const std::function<void(const Result<JsonTree> &)> &done);
    void showFields();
    /// Returns the validation error for @p source, or an empty string if it is valid.
    [[nodiscard]] QString problemOf(const JsonTree &source) const;
    /// Tests the settings on the screen without saving them.
    void test();
    void save();
    void reject(const Error &error);
    void setBusy(bool isBusy);
    void forget();

    ClusterClient &m_client;
    Jobs &m_jobs;
    const SourceKinds &m_kinds;
    Banner *m_banner;
    QComboBox *m_type;
    QScrollArea *m_area;
    SourceFields *m_fields = nullptr;
    QPushButton *m_test, *m_cancel, *m_save;
    FormCheck *m_check;
    JsonTree m_base; // has no version for a new data source
    JsonTree m_theirs; // the version that another user saved in the meantime
    RequestScope m_requests;
};

} // namespace mdash::console
