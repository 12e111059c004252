#pragma once

#include "api/signin.h"
#include "client/clusterclient.h"

#include <QWidget>

class QFormLayout;
class QLineEdit;
class QPlainTextEdit;

namespace mdash::console {

class Banner;
class FactList;

/// Runs a test sign-in with one method, and shows what a real sign-in would do. An OAuth test continues in the browser.
class SignInTestView final : public QWidget
{
    Q_OBJECT

public:
    SignInTestView(ClusterClient &client, QWidget *parent);

    /// Discards the running test and the last result.
    void setProvider(const QString &provider);

private:
    void createReportView();
    [[nodiscard]] Result<SignInTestRequest> request() const;
    void reset();
    void start();
    void onStarted(const Result<SignInTest> &test);
    void poll(const QString &id);
    void showError(const Error &error);
    void showReport(const SignInReport &report);

    ClusterClient &m_client;
    QString m_provider;
    std::unique_ptr<QObject> m_running; // context object of the running test
    QFormLayout *m_form;
    QLineEdit *m_login, *m_token;
    QPlainTextEdit *m_headers;
    Banner *m_status;
    QWidget *m_report;
    FactList *m_user = nullptr, *m_steps = nullptr;
    QPlainTextEdit *m_sources = nullptr;
};

} // namespace mdash::console
