#include "pages/authentication/signintestview.h"

#include "languages/servertexts.h"
#include "pages/authentication/authenticationrows.h"
#include "widgets/banner.h"
#include "widgets/buttons.h"
#include "widgets/card.h"

#include <QDesktopServices>
#include <QFontDatabase>
#include <QFormLayout>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash::console {

SignInTestView::SignInTestView(ClusterClient &client, QWidget *parent)
    : QWidget(parent), m_client(client), m_form(new QFormLayout), m_login(new QLineEdit(this)), m_token(new QLineEdit(this)),
      m_headers(new QPlainTextEdit(this)), m_status(new Banner(this)), m_report(new QWidget(this))
{
    m_login->setObjectName(u"test-login"_s);
    m_token->setEchoMode(QLineEdit::Password);
    m_token->setMaxLength(1 << 20); // the default would truncate a token with many groups
    m_headers->setPlaceholderText(tr("Enter each header once, on its own line, as Name: value."));
    m_headers->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    m_headers->setTabChangesFocus(true);
    m_headers->setFixedHeight(5 * fontMetrics().lineSpacing());
    m_form->addRow(tr("Login"), m_login);
    m_form->addRow(tr("Token"), m_token);
    m_form->addRow(tr("Request headers"), m_headers);
    auto *button = primary(new QPushButton(tr("Test sign-in"), this));
    createReportView();

    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->setSpacing(10);
    layout->addWidget(hintLabel(tr("Shows what a sign-in would do with the saved settings. The test changes nothing."), this));
    layout->addLayout(m_form);
    layout->addWidget(button, 0, Qt::AlignLeft);
    layout->addWidget(m_status);
    layout->addWidget(m_report);
    connect(button, &QPushButton::clicked, this, &SignInTestView::start);
    for (QLineEdit *field : {m_login, m_token})
        connect(field, &QLineEdit::returnPressed, this, &SignInTestView::start);
    connect(m_status, &Banner::actionTriggered, this, &SignInTestView::reset);
}

void SignInTestView::createReportView()
{
    m_user = new FactList(m_report);
    m_steps = new FactList(m_report);
    m_sources = new QPlainTextEdit(m_report);
    m_sources->setReadOnly(true);
    m_sources->setAccessibleName(tr("Data from the provider"));
    m_sources->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    m_sources->setFixedHeight(16 * fontMetrics().lineSpacing());
    auto *layout = new QVBoxLayout(m_report);
    layout->setContentsMargins({});
    layout->setSpacing(10);
    layout->addWidget(m_user);
    layout->addWidget(new Heading(tr("Mapping steps"), m_report));
    layout->addWidget(m_steps);
    layout->addWidget(new Heading(m_sources->accessibleName(), m_report));
    layout->addWidget(m_sources);
}

void SignInTestView::setProvider(const QString &provider)
{
    m_provider = provider;
    m_form->setRowVisible(m_login, provider == "ldap"_L1);
    m_form->setRowVisible(m_token, provider == "jwt"_L1);
    m_form->setRowVisible(m_headers, provider == "proxy"_L1);
    m_token->clear();
    reset();
}

void SignInTestView::reset()
{
    m_running.reset();
    m_status->clear();
    m_report->hide();
}

Result<SignInTestRequest> SignInTestView::request() const
{
    SignInTestRequest input;
    if (m_provider == "ldap"_L1)
        input.login = m_login->text().trimmed();
    if (m_provider == "jwt"_L1)
        input.token = Secret(m_token->text().trimmed().toUtf8());
    if (m_provider != "proxy"_L1)
        return input;
    for (const QString &line : m_headers->toPlainText().trimmed().split(u'\n', Qt::SkipEmptyParts)) {
        const QString name = line.section(u':', 0, 0).trimmed().toLower();
        if (name.isEmpty() || !line.contains(u':') || !input.headers.emplace(name, line.section(u':', 1).trimmed()).second)
            return fail(ErrorCode::InvalidInput, tr("Enter each header once, on its own line, as Name: value."));
    }
    return input;
}

void SignInTestView::start()
{
    reset();
    const auto input = request();
    if (!input)
        return m_status->showMessage(State::Warning, {}, input.error().detail);
    m_running = std::make_unique<QObject>();
    m_status->showMessage(State::Info, {}, tr("Testing…"), tr("Cancel"));
    const ApiCall call{.path = u"%1/providers/%2/test"_s.arg(signInAdminPath, m_provider), .method = "POST", .body = jsonOf(*input)};
    m_client.fetch<SignInTest>(call, m_running.get(), [this](const Result<SignInTest> &test) { onStarted(test); });
}

void SignInTestView::onStarted(const Result<SignInTest> &test)
{
    if (!test)
        return showError(test.error());
    if (test->report)
        return showReport(*test->report);
    const QUrl url = m_client.state().node.resolved(QUrl(test->url));
    const QString message = isWebUrl(url) && QDesktopServices::openUrl(url)
                                ? tr("Sign in in the browser.")
                                : tr("No browser was found. Open this link: %1").arg(url.toString());
    m_status->showMessage(State::Info, tr("Waiting for the provider."), message, tr("Cancel"));
    poll(test->id);
}

void SignInTestView::poll(const QString &id)
{
    const ApiCall call{.path = u"%1/tests/%2"_s.arg(signInAdminPath, id)};
    m_client.fetch<SignInTest>(call, m_running.get(), [this, id](const Result<SignInTest> &test) {
        if (!test && test.error().code == ErrorCode::NotFound)
            return m_status->showMessage(State::Warning, {}, tr("The test has expired. Start it again."));
        if (!test)
            return showError(test.error());
        if (test->report)
            return showReport(*test->report);
        QTimer::singleShot(1s, m_running.get(), [this, id] { poll(id); });
    });
}

void SignInTestView::showError(const Error &error)
{
    m_status->showError(State::Warning, tr("The test did not finish."), error);
}

void SignInTestView::showReport(const SignInReport &report)
{
    if (report.refusal.isEmpty())
        m_status->showMessage(State::Ok, tr("The sign-in would succeed."),
                              report.userId == 0 ? tr("A new user would be created.") : tr("An existing user would be signed in."));
    else
        m_status->showMessage(State::Down, tr("The sign-in would be refused."), serverText(report.refusal));
    m_user->setFacts(signInUserFacts(report));
    m_steps->setFacts(signInStepFacts(report));
    m_sources->setPlainText(signInSourcesText(report));
    m_report->setVisible(!report.steps.empty() || !report.sources.empty());
}

} // namespace mdash::console

#include "moc_signintestview.cpp"
