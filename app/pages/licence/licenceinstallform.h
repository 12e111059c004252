#pragma once

#include "api/licence.h"
#include "client/clusterclient.h"
#include "models/jobs.h"

#include <QWidget>

class QPlainTextEdit;
class QPushButton;

namespace mdash::console {

class Banner;
class RowsView;

/// Takes a licence, shows what it would change, and installs it. The token stays until the cluster has it.
class LicenceInstallForm final : public QWidget
{
    Q_OBJECT

public:
    LicenceInstallForm(ClusterClient &client, Jobs &jobs, QWidget *parent = nullptr);

    void readFile(const QString &path);
    /// Asks anew what the token would change, as when the cluster's licence is another one.
    void askPreview();

Q_SIGNALS:
    void installed();

private:
    [[nodiscard]] QString token() const;
    void onEdited();
    void showPreview(const Result<LicencePreview> &preview);
    void install();

    ClusterClient &m_client;
    Jobs &m_jobs;
    KeyedModel m_changes;
    QPlainTextEdit *m_token;
    Banner *m_outcome;
    RowsView *m_changesView;
    QPushButton *m_install;
    QTimer m_pause; // after typing
};

} // namespace mdash::console
