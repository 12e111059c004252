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

/// Accepts a licence token, previews its changes and installs it. The token is kept until the installation succeeds.
class LicenceInstallForm final : public QWidget
{
    Q_OBJECT

public:
    LicenceInstallForm(ClusterClient &client, Jobs &jobs, QWidget *parent = nullptr);

    void readFile(const QString &path);
    /// Refreshes the preview of the token, for example after the cluster's licence has changed.
    void fetchPreview();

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
    QTimer m_pause; // debounces typing
};

} // namespace mdash::console
