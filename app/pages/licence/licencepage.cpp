#include "pages/licence/licencepage.h"

#include "api/describedjson.h"
#include "base/textfile.h"
#include "models/licencetexts.h"
#include "models/texts.h"
#include "widgets/banner.h"

#include <QDateTime>
#include <QDragEnterEvent>
#include <QFileDialog>
#include <QFormLayout>
#include <QLabel>
#include <QLocale>
#include <QMimeData>
#include <QPlainTextEdit>
#include <QPushButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

constexpr qint64 greatestFile = 64 * 1024;

QString dateText(qint64 epochSeconds)
{
    return epochSeconds > 0 ? QLocale().toString(QDateTime::fromSecsSinceEpoch(epochSeconds).date(), QLocale::LongFormat) : u"–"_s;
}

QFrame *makeFrame(QWidget *parent)
{
    auto *frame = new QFrame(parent);
    frame->setFrameShape(QFrame::StyledPanel);
    frame->setAutoFillBackground(true);
    frame->setBackgroundRole(QPalette::Base);
    frame->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    return frame;
}

} // namespace

LicencePage::LicencePage(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : Page({u"licence"_s, tr("Licence"), tr("System"), u"shield-check"_s}, parent), m_client(client), m_jobs(jobs),
      m_state(new Banner(this)), m_problem(new Banner(this)), m_question(new Banner(this))
{
    body().addWidget(m_state);
    body().addWidget(m_question);
    body().addWidget(makeFacts());
    body().addWidget(makeInstall());
    body().addStretch();
    connect(m_question, &Banner::acted, this, &LicencePage::remove);
    setAcceptDrops(true);
}

QWidget *LicencePage::makeFacts()
{
    QFrame *frame = makeFrame(this);
    auto *form = new QFormLayout(frame);
    form->setHorizontalSpacing(24);
    const auto row = [&](const QString &title) {
        auto *value = new QLabel(u"–"_s, frame);
        value->setTextFormat(Qt::PlainText);
        value->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
        form->addRow(title, value);
        return value;
    };
    m_company = row(tr("Customer"));
    m_instance = row(tr("For"));
    m_from = row(tr("Valid from"));
    m_until = row(tr("Valid until"));
    m_installed = row(tr("Installed"));
    m_id = row(tr("Number"));
    return frame;
}

QWidget *LicencePage::makeInstall()
{
    QFrame *frame = makeFrame(this);
    m_token = new QPlainTextEdit(frame);
    m_token->setPlaceholderText(tr("Paste the token here, or drop its file on the page."));
    m_token->setAccessibleName(tr("Licence token"));
    m_token->setMaximumHeight(110);
    m_token->setTabChangesFocus(true);
    m_token->setLineWrapMode(QPlainTextEdit::WidgetWidth);
    m_token->setWordWrapMode(QTextOption::WrapAnywhere);
    auto *file = new QPushButton(tr("From a &file…"), frame);
    auto *installButton = new QPushButton(tr("&Install"), frame);
    m_remove = new QPushButton(tr("&Remove…"), frame);
    auto *buttons = new QHBoxLayout;
    buttons->addWidget(m_remove);
    buttons->addStretch();
    buttons->addWidget(file);
    buttons->addWidget(installButton);
    auto *layout = new QVBoxLayout(frame);
    auto *heading =
        new QLabel(tr("A licence that is installed here holds on all nodes. The present one stays until another is accepted."), frame);
    heading->setWordWrap(true);
    layout->addWidget(heading);
    layout->addWidget(m_problem);
    layout->addWidget(m_token);
    layout->addLayout(buttons);
    connect(file, &QPushButton::clicked, this, &LicencePage::chooseFile);
    connect(installButton, &QPushButton::clicked, this, &LicencePage::install);
    connect(m_remove, &QPushButton::clicked, this, &LicencePage::askToRemove);
    return frame;
}

void LicencePage::refresh()
{
    m_client.ask<LicenceReport>({.path = u"/api/licensing/token"_s}, this, [this](const Result<LicenceReport> &licence) {
        if (!licence)
            return setFailed(licence.error());
        show(*licence);
        setReady();
    });
}

void LicencePage::show(const LicenceReport &licence)
{
    m_licence = licence;
    const LicenceVerdict verdict = verdictOn(licence, QDateTime::currentMSecsSinceEpoch());
    m_state->say(verdict.state, verdict.word, licence.warning.isEmpty() ? licence.message : licence.message + u' ' + licence.warning);
    m_company->setText(licence.company.isEmpty() ? u"–"_s : licence.company);
    m_instance->setText(licence.sub.isEmpty() ? licence.instance : licence.sub);
    m_from->setText(dateText(licence.nbf));
    m_until->setText(verdict.left.isEmpty() ? dateText(licence.exp) : tr("%1 (%2)").arg(dateText(licence.exp), verdict.left));
    m_installed->setText(licence.installedAt > 0 ? tr("%1 by %2").arg(timeText(licence.installedAt), licence.installedBy) : u"–"_s);
    m_id->setText(licence.jti.isEmpty() ? u"–"_s : licence.jti);
    m_remove->setEnabled(licence.state != "none"_L1);
    Q_EMIT badgeChanged({verdict.state == State::Warning ? verdict.badge : QString(),
                         verdict.state == State::Ok || verdict.state == State::Info ? State::None : verdict.state});
}

void LicencePage::chooseFile()
{
    auto *dialog = new QFileDialog(this, tr("Licence file"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    connect(dialog, &QFileDialog::fileSelected, this, &LicencePage::readFile);
    dialog->open();
}

void LicencePage::readFile(const QString &path)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly) || file.size() > greatestFile)
        return m_problem->say(State::Warning, {},
                              file.isOpen() ? tr("%1 is too long for a licence.").arg(path)
                                            : tr("%1 cannot be read: %2").arg(path, file.errorString()));
    m_token->setPlainText(QString::fromUtf8(decodeMarked(file.readAll())).trimmed());
    m_problem->clear();
}

void LicencePage::dragEnterEvent(QDragEnterEvent *event)
{
    if (event->mimeData()->hasUrls() && event->mimeData()->urls().first().isLocalFile())
        event->acceptProposedAction();
}

void LicencePage::dropEvent(QDropEvent *event)
{
    readFile(event->mimeData()->urls().first().toLocalFile());
}

void LicencePage::install()
{
    const QString token = m_token->toPlainText().simplified().remove(u' ');
    if (token.isEmpty())
        return m_token->setFocus();
    const Jobs::Number job = m_jobs.start(tr("Install a licence"));
    m_client.ask<LicenceReport>(ApiCall::order("POST", u"/api/licensing/token"_s, jsonOf(NewLicence{token})), this,
                                [this, job](const Result<LicenceReport> &licence) {
                                    if (!licence) {
                                        m_jobs.fail(job, licence.error());
                                        return m_problem->say(State::Warning, {}, licence.error().detail);
                                    }
                                    m_jobs.finish(job);
                                    m_problem->clear();
                                    m_token->clear();
                                    show(*licence);
                                });
}

void LicencePage::askToRemove()
{
    m_question->say(State::Warning, {}, tr("Remove the licence of %1 from all nodes?").arg(m_licence.company), tr("Remove it"));
}

void LicencePage::remove()
{
    m_question->clear();
    const Jobs::Number job = m_jobs.start(tr("Remove the licence"));
    m_client.send(ApiCall::order("DELETE", u"/api/licensing/token"_s, jsonOf(LicenceRemoval{m_licence.instance})), this,
                  [this, job](const Result<ApiAnswer> &answer) {
                      if (answer)
                          m_jobs.finish(job);
                      else
                          m_jobs.fail(job, answer.error());
                      refresh();
                  });
}

} // namespace mdash::console

#include "moc_licencepage.cpp"
