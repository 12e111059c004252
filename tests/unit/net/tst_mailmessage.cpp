#include "platform/net/mailmessage.h"

#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;

class tst_MailMessage : public QObject
{
    Q_OBJECT

    static QByteArrayList linesOf(const Mail &mail, const MailAddress &from = {u"md@example.org"_s, u"Metrics"_s})
    {
        const auto message = writeMail(mail, from, TimePoint(Millis(1'700'000'000'000)));
        QByteArrayList lines;
        for (const std::string &field : message.value().head)
            lines += QByteArray::fromStdString(field).replace("\r\n", "\n").split('\n');
        return lines;
    }

private Q_SLOTS:
    void addressesInList_leavesOutNamesAndComments()
    {
        for (const char *list : {"jo@example.org,ada@example.org", "jo@example.org ada@example.org\njo@example.org;",
                                 "\"Doe, Jo\" <jo@example.org>, Ada L. <ada@example.org>",
                                 "\"jo@home; \\\"<x>\\\"\" <jo@example.org>; ada@example.org (Lovelace, Ada)",
                                 "On call: Jo <jo@example.org>, ada@example.org;"})
            QCOMPARE(addressesInList(QString::fromUtf8(list)), (QStringList{u"jo@example.org"_s, u"ada@example.org"_s}));
    }

    void writeMail_saysWhoWhenAndWhat()
    {
        const QByteArrayList lines = linesOf({{u"ada@example.org"_s, u"Ada"_s}, u"News"_s, u"a"_s, u"b"_s, u"id-7"_s});
        for (const char *line : {"Date: 14 Nov 2023 22:13:20 +0000", "From: Metrics", " <md@example.org>", "To: Ada", " <ada@example.org>",
                                 "Subject: News", "Message-ID: <id-7@example.org>"})
            QVERIFY2(lines.contains(line), line);
    }

    void writeMail_keepsTextOutOfTheHead()
    {
        const QString evil = u"x\r\nBcc: all@example.org\r\n\r\nbody\n.\n"_s;
        for (const QByteArray &line : linesOf({{u"ada@example.org"_s, evil}, evil, evil, evil, {}}, {u"md@example.org"_s, evil}))
            QVERIFY2(!line.startsWith("Bcc") && !line.startsWith("body") && line != ".", line.constData());
    }

    void writeMail_foldsLongLinesBetweenCharacters()
    {
        const QString subject = u"Größe ☃ 🎉 "_s.repeated(30);
        QByteArray decoded;
        bool isSubject = false;
        for (const QByteArray &line : linesOf({{u"ada@example.org"_s, {}}, subject, subject, {}, {}})) {
            QVERIFY2(line.size() <= 76, line.constData());
            isSubject = line.startsWith("Subject: ") || (isSubject && line.startsWith(' '));
            if (!isSubject)
                continue;
            const QByteArray word = QByteArray::fromBase64(line.mid(line.indexOf("?B?") + 3).chopped(2));
            QVERIFY(QString::fromUtf8(word).toUtf8() == word && !QString::fromUtf8(word).contains(QChar::ReplacementCharacter));
            decoded += word;
        }
        QCOMPARE(QString::fromUtf8(decoded), subject);
    }

    void mailAddressOf_takesWhatAServerTakes_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("address"); // empty: refused
        QTest::newRow("plain") << u"ada.l+x@example.org"_s << u"ada.l+x@example.org"_s;
        QTest::newRow("this machine") << u"admin@localhost"_s << u"admin@localhost"_s;
        QTest::newRow("RFC 6531") << u"jörg@example.org"_s << u"jörg@example.org"_s;
        QTest::newRow("foreign domain") << u"ada@bücher.example"_s << u"ada@xn--bcher-kva.example"_s;
        for (const char *bad : {"", "ada", "@example.org", "ada@", "ada@b c", "ada@example.org\n", "a\r\nb@example.org", "a@b@c", "<ada@example.org>",
                                "ada@example.org, eve@example.org", "ada @example.org"})
            QTest::addRow("refused %s", bad) << QString::fromLatin1(bad) << QString();
    }
    void mailAddressOf_takesWhatAServerTakes()
    {
        QFETCH(QString, text);
        QFETCH(QString, address);
        const auto made = mailAddressOf(text);
        QCOMPARE(made.has_value(), !address.isEmpty());
        if (made)
            QCOMPARE(QString::fromStdString(*made), address);
    }
};

QTEST_APPLESS_MAIN(tst_MailMessage)
#include "tst_mailmessage.moc"
